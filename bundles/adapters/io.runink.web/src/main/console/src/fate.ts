import type { Schemas } from "./model";
import { plain } from "./text";

export type Missing = Schemas["MissingRows"];

export type Fate = Schemas["RowOutcome"];

/** Phrases that precede a step name. They match those of `runi why-not`. */
const LOST: Readonly<Record<string, string>> = {
  filtered: "filtered out by",
  duplicate: "removed as a duplicate at",
  unmatched: "had no match at",
  combined: "combined with other rows at",
  dropped: "dropped by a rule of",
  routed: "did not meet the condition of",
  unread: "not read by",
  unknown: "cannot be traced beyond",
};

/** Describes the outcome of a source row, in one sentence per location. */
export function fates({ written, rejectedBy, rules, lost }: Fate): string[] {
  const said = written.map((it) => `written to ${plain(it.file)}, ${it.line === null ? `row ${it.row}` : `line ${it.line}`}`);
  if (rejectedBy !== null) said.push(`rejected at ${plain(rejectedBy)}: ${rules.map((it) => plain(it.rule)).join(", ")}`);
  for (const { how, step, does } of lost) said.push(`${LOST[how] ?? how} ${plain(step)}: ${plain(does)}`);
  return said.length > 0 ? said : ["would be written now: the row or its dependencies have changed since the run"];
}
