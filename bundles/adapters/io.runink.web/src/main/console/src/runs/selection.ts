import type { Run } from "../model";

/** Returns a selection with some keys added or removed. */
export function toggled(selected: ReadonlySet<string>, keys: readonly string[], on: boolean): Set<string> {
  return new Set(on ? [...selected, ...keys] : [...selected].filter((it) => !keys.includes(it)));
}

type Attempt = Pick<Run, "run" | "herd" | "deployment" | "partition" | "parent">;

/** Returns a later attempt of the same work. Retrying both could append the rows twice. */
export function laterAttempt(run: Attempt, others: readonly Attempt[]): Attempt | undefined {
  const samePartition = (it: Attempt) => run.deployment !== null && run.partition !== null
    && it.herd === run.herd && it.deployment === run.deployment && it.partition === run.partition;
  return others.find((it) => it.parent === run.run || (it.run > run.run && samePartition(it)));
}
