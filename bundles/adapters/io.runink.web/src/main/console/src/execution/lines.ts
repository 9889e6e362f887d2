import type { Schemas } from "../model";
import { many } from "../text";

export type Line = Schemas["RunOutputPage"]["lines"][number];

/** The lines in the browser's memory. */
export interface Retained {
  readonly lines: readonly Line[];
  readonly size: number;
  /** The number of oldest lines that were removed to limit memory use. */
  readonly dropped: number;
}

export const EMPTY: Retained = { lines: [], size: 0, dropped: 0 };

/** With the overhead, this allows 500,000 lines, which fit within Firefox's maximum element height. */
const CAPACITY = 64_000_000;
const LINE_OVERHEAD = 128;

/** Appends lines. Each gap in the stored output becomes a line, the only kind with a positive `omitted`. */
export function append(before: Retained, added: readonly Line[], capacity = CAPACITY): Retained {
  if (added.length === 0) return before;
  const expanded = added.flatMap((it) => (it.omitted > 0 ? [{ ...it, text: `… ${many(it.omitted, "line")} omitted …` }, { ...it, omitted: 0 }] : it));
  const lines = before.lines.concat(expanded);
  let size = expanded.reduce((sum, it) => sum + it.text.length + LINE_OVERHEAD, before.size);
  let dropped = 0;
  while (size > capacity) size -= (lines[dropped++]?.text.length ?? 0) + LINE_OVERHEAD;
  lines.splice(0, dropped);
  return { lines, size, dropped: before.dropped + dropped };
}

/** Matches text literally, ignoring case. Splitting with the pattern puts the matches at odd indexes. */
export function pattern(text: string): RegExp | null {
  return text === "" ? null : new RegExp(`(${text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")})`, "iu");
}

/** Returns the indexes of the matching lines. */
export function search(lines: readonly Line[], wanted: RegExp | null): number[] {
  const found: number[] = [];
  if (wanted) lines.forEach((it, i) => wanted.test(it.text) && found.push(i));
  return found;
}

/** Programs report no log levels, so this recognizes the usual forms of Python, Java and logging libraries. */
export function isError(text: string): boolean {
  return /^Traceback \(|^[\w.]*(Error|Exception)(:|$)|\b(ERROR|FATAL|CRITICAL)\b/.test(text);
}

/**
 * Returns the page of a run's application, which its engine prints before any task starts. Steps can print such a line
 * too, so only the first counts, and only in a run on an engine.
 */
export function applicationUrl(engine: string, lines: readonly Line[]): string | undefined {
  const line = engine ? lines.find((it) => it.text.startsWith("Engine application: ")) : undefined;
  return /^Engine application: (https?:\/\/[\w.:/%?=&[\]-]+)$/.exec(line?.text ?? "")?.[1];
}

/** Formats lines for a file, after the notes that say why they are incomplete. */
export function asText(lines: readonly Line[], notes: readonly string[]): string {
  return notes.map((it) => `# ${it}\n`).join("") + lines.map((it) => `${it.at} ${it.step} | ${it.text}\n`).join("");
}
