import type { Contract, Dag, Rejected, Rejection, Run, Verdict } from "./model";
import { has } from "./numbers";
import { cell, count, plain } from "./text";

/** Pure functions for correcting rejected rows, based on API responses and the URL. */

/** New values by the row's number in the queue, then by column. */
export type Edits = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Parses the edits in a URL, which may be malformed. */
export function edits(text: string | null): Edits {
  try {
    const all: unknown = JSON.parse(text ?? "{}");
    return Object.fromEntries(Object.entries(all ?? {}).map(([row, values]) => [row, Object.fromEntries(Object.entries((values ?? {}) as object).map(([name, value]) => [name, String(value)]))]));
  } catch {
    return {};
  }
}

/** Returns a copy with one value changed; null reverts it. */
export function edited(all: Edits, row: number, column: string, value: string | null): Edits {
  const values = Object.entries({ ...all[row], [column]: value }).flatMap(([name, it]) => (it === null ? [] : [[name, it]]));
  const others = Object.entries(all).filter(([it]) => it !== String(row));
  return Object.fromEntries(values.length > 0 ? [...others, [row, Object.fromEntries(values) as Edits[string]]] : others);
}

/** Formats corrections for `--file`, one row per line. Omitted columns retain their source values. */
export function corrections(rows: readonly Rejected[], all: Edits): string {
  return rows.map(({ row, source, file, line, step }) => JSON.stringify({ source, ...(file ? { file } : {}), line, step, record: all[row] ?? {} })).join("\n");
}

/** Returns whether two rejections are of the same source row, possibly at different steps. */
function same(a: Rejection, b: Rejection): boolean {
  return a.line === b.line && a.source === b.source && (a.file ?? "") === (b.file ?? "");
}

/**
 * Returns a row's outcome in a dry run: it would pass, or a rule still rejects it. Returns null if the outcome is
 * unknown, because the response lists only the first rejected rows.
 */
export function judged(row: Rejection, { first, rejected, status }: Verdict): { readonly rule: string | null } | null {
  if (status !== "completed") return null;
  const still = first.find((it) => same(it, row));
  if (still) return { rule: still.violations[0]?.rule ?? "" };
  return rejected <= first.length ? { rule: null } : null;
}

/** The values of a rejected row by column. Only its contract defines their types. */
export function values({ record }: Rejection): Readonly<Record<string, unknown>> {
  return typeof record === "object" && record !== null ? { ...record } : {};
}

/** Returns the columns of the rows in contract order. An unparsable row has none. */
export function columns(rows: readonly Rejection[], contract: Contract | undefined): string[] {
  const first = rows.find((it) => !("raw" in values(it)));
  const names = Object.keys(first ? values(first) : {});
  const known = contract?.fields.map((it) => it.name).filter((it) => names.includes(it)) ?? [];
  return [...known, ...names.filter((it) => !known.includes(it))];
}

/** Returns the key of a row from a table, where its position means nothing to a user; null for other rows, and if the key is missing or masked. */
export function rowKey(row: Rejected, dag: Pick<Dag, "tableSources" | "contracts"> | undefined): string | null {
  const contract = dag?.contracts.find((it) => it.id === row.contract);
  if (!contract || !dag?.tableSources.includes(row.source)) return null;
  const shown = (name: string) => values(row)[name] != null && !contract.fields.some((it) => it.name === name && (it.pii || it.masking));
  return contract.key.length > 0 && contract.key.every(shown) ? contract.key.map((it) => cell(values(row)[it])).join(", ") : null;
}

/** Returns the violation to display: that of the selected rule, or else the first. */
export function broken({ violations }: Rejection, rule: string | null): Rejection["violations"][number] | undefined {
  return violations.find((it) => it.rule === rule) ?? violations[0];
}

/** Returns the expected value as a hint for a table cell; empty if it is too long. */
export function hint(expected: string): string {
  const short = expected.replace(/^(?:text|a string) (?:that matches|matching) /, "");
  return short.length <= 18 ? short : "";
}

/** Returns a sample expression that suits the value, to illustrate the syntax. An integer literal suits all numeric types. */
export function example(column: string | null, value: unknown): string {
  const name = column && /^[A-Za-z_]\w*$/.test(column) ? column : "price";
  return value != null && value !== "" && isNaN(Number(value)) ? `${name} = ${name}.trim()` : `${name} = ${name} * -1`;
}

/** The user's repair request: the parameters in the URL, and the typed corrections. */
export interface Wanted {
  /** Numbers in the queue; empty for all open rows. */
  readonly rows: string;
  /** Restricts "all open rows" to those that violated this rule. */
  readonly rule: string | null;
  readonly set: readonly string[];
  /** A newer version of the pipeline; null for the one that rejected them. */
  readonly dag: string | null;
  readonly edits: Edits;
}

export function wanted(settings: URLSearchParams, typed: Edits): Wanted {
  const rows = settings.get("rows") ?? "";
  return {
    rows,
    rule: rows ? null : settings.get("rule"),
    set: (settings.get("set") ?? "").split("\n").filter((it) => it.trim() !== ""),
    dag: settings.get("dag"),
    edits: Object.fromEntries(Object.entries(typed).filter(([row]) => has(rows, Number(row)))),
  };
}

/** Returns the equivalent options of `runi quarantine`, except for corrected rows. */
export function options({ rows, rule, set, dag }: Wanted): string[] {
  const one = (name: string, value: string | null) => (value ? [name, value] : []);
  return [...one("--rows", rows), ...one("--rule", rule), ...set.flatMap((it) => one("--set", it)), ...one("--dag", dag)];
}

/**
 * Summarizes a dry run: how many rows would pass, and into which outputs.
 *
 * @param named the display names of outputs, by node
 */
export function verdict({ rows, pass, rejected, outputs, anew }: Verdict, named: ReadonlyMap<string, string>): string {
  if (pass === 0 && rejected === 0) return "The source has newer versions, which regular runs load. A replay would only resolve the rows.";
  if (pass === 0) return rows === 1 ? "The row would be rejected again." : `All ${count(rows)} rows would be rejected again.`;
  const what = pass < rows ? `${count(pass)} of ${count(rows)} rows` : rows === 1 ? "The row" : `All ${count(rows)} rows`;
  return `${what} would now pass and be written to ${outputs.map((it) => named.get(it) ?? plain(it)).join(" and ")}${anew ? (outputs.length === 1 ? ", which is rebuilt from all rows" : "; replaced outputs are rebuilt from all rows") : ""}.`;
}

/** Describes how many rows each rule still rejects. */
export function refusing({ byRule }: Verdict): string {
  const all = Object.entries(byRule).sort(([, a], [, b]) => b - a);
  return all.map(([rule, rows]) => `${plain(rule)} rejects ${count(rows)}.`).join(" ");
}

/** Returns the replays of a run, and of its replays, that have open rows. */
export function rejectedAgain(run: string, runs: readonly Pick<Run, "run" | "parent" | "purpose">[], open: ReadonlyMap<string, number>): { run: string; open: number }[] {
  return runs
    .filter((it) => it.purpose === "replay" && it.parent === run)
    .flatMap((it) => [{ run: it.run, open: open.get(it.run) ?? 0 }, ...rejectedAgain(it.run, runs, open)])
    .filter((it) => it.open > 0);
}
