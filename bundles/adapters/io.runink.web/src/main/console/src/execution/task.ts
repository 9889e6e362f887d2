import type { State } from "../judge";
import type { Schemas } from "../model";

export type Part = Schemas["RunPart"];

/** The statuses of parts. Those that need attention come first. */
export const PART_STATES: Readonly<Record<Part["status"], State>> = {
  failed: { shape: "failed", word: "Failed", tone: "wrong" },
  interrupted: { shape: "cancelled", word: "Interrupted", tone: "wrong" },
  warned: { shape: "rejected", word: "Warned", tone: "waits" },
  running: { shape: "working", word: "Running", tone: "running" },
  skipped: { shape: "cancelled", word: "Skipped", tone: "" },
  pending: { shape: "waiting", word: "Pending", tone: "" },
  succeeded: { shape: "completed", word: "Succeeded", tone: "ok" },
};

export const STATUSES = Object.keys(PART_STATES) as Part["status"][];

/** Returns whether a run has taken a result from an earlier attempt. */
export function reused(part: Part, run: string): boolean {
  return part.run !== run && (part.status === "succeeded" || part.status === "warned");
}

/** Counts the parts of each status that occurs. */
export function byStatus(parts: readonly Part[]): (readonly [Part["status"], number])[] {
  return STATUSES.map((status) => [status, parts.filter((it) => it.status === status).length] as const).filter(([, total]) => total > 0);
}

/** Returns the matching parts in the order of `runi runs show`. An empty filter matches all. */
export function selectParts(parts: readonly Part[], run: string, status: string, name: string): Part[] {
  const text = name.trim().toLowerCase();
  return parts
    .filter((it) => (!status || it.status === status) && it.name.toLowerCase().includes(text))
    .sort((a, b) => STATUSES.indexOf(a.status) - STATUSES.indexOf(b.status) || Number(reused(a, run)) - Number(reused(b, run)));
}
