// The form's controls edit the text of a draft, so the text is its only state.
import type { Schemas } from "../model";

export type Draft = Schemas["Draft"];

/** Splits a file name into a pipeline name without a trailing date, and an extension such as `csv.gz`. */
export function parseFileName(file: string): { name: string; extension: string } {
  const [, stem = file, extension = ""] = /^(.*?)\.([a-z0-9]+(?:\.gz|\.zip)?)$/i.exec(file) ?? [];
  const words = stem.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().replace(/[^a-z0-9]+/g, "-");
  return { name: words.replace(/^[^a-z]+/, "").slice(0, 63).replace(/-[\d-]*$/, "") || "data", extension: extension.toLowerCase() };
}

const MASK_STEP = /^[ \t]*@step\("mask", \[([^\]\n]*)\]\)\n/m;
const STRING = /"(?:\\.|[^"\\])*"/g;

/** Adds or removes `@Pii`, and the column's entry in the generated mask step. */
export function setPersonal(draft: Draft, column: { name: string; line: number }, personal: boolean): Draft {
  const lines = draft.contract.split("\n");
  const line = lines[column.line - 1] ?? "";
  lines[column.line - 1] = personal ? line.replace(/^\s*/, "$&@Pii ") : line.replace(/"(?:\\.|[^"\\])*"|@Pii\b ?/g, (it) => (it.startsWith("@") ? "" : it));
  // The generated comment above a column can list its values.
  if (personal && /^\s*\/\/.*(always one of|from \S+ to) /.test(lines[column.line - 2] ?? "")) lines.splice(column.line - 2, 1);

  const name = JSON.stringify(column.name);
  const others = (MASK_STEP.exec(draft.scenario)?.[1]?.match(STRING) ?? []).filter((it) => it !== name);
  const masked = personal ? [...others, name] : others;
  const step = masked.length === 0 ? "" : `  @step("mask", [${masked.join(", ")}])\n`;
  const place = MASK_STEP.test(draft.scenario) ? MASK_STEP : /^(?=[ \t]*@sink\b)/m;
  return { ...draft, contract: lines.join("\n"), scenario: draft.scenario.replace(place, () => step) };
}

const TRIGGERS = /^[ \t]*@(?:(?:every|cron|on|continuous)\(.*\)|continuous)[ \t]*\n/gm;

/** Returns the trigger tags of a scenario. */
export function trigger(scenario: string): string {
  return (scenario.match(TRIGGERS) ?? []).join("").trim();
}

export function setTrigger(scenario: string, tag: string): string {
  return scenario.replace(TRIGGERS, "").replace(/^(?=[ \t]*Scenario:)/m, () => `${tag}\n`);
}

/** A source that uploads can supply: one file, or all files of a type in a directory. */
export interface Inbox {
  readonly herd: string;
  /** Relative to the herd's directory. */
  readonly pattern: string;
}

export function inboxOf(herd: string, uri: string): Inbox | null {
  const [, owner, pattern] = /^\w+:\/\/herds\/([^/]+)\/(inbox\/(?:\w[\w.=-]*\/)*(?:\*|\w[\w=-]*)\.[\w.]+)$/.exec(uri) ?? [];
  return owner === herd && pattern ? { herd, pattern } : null;
}

/** Names an upload after its time, so that it never replaces a file that is still unread. */
export function uploadName(inbox: Inbox, time: Date): string {
  return inbox.pattern.replace("*", time.toISOString().replace(/[-:.]/g, ""));
}
