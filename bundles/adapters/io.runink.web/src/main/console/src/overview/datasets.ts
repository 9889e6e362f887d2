import type { Pipeline, State } from "../judge";
import type { Schemas } from "../model";

/** Presents the states of datasets. The server alone decides them. */

export type DatasetStatus = Schemas["DatasetStatus"];

/** In order of increasing severity. */
export const DATASET_STATES: Readonly<Record<DatasetStatus["state"], State>> = {
  current: { shape: "completed", word: "Current", tone: "ok" },
  incomplete: { shape: "rejected", word: "Incomplete", tone: "waits" },
  outdated: { shape: "late", word: "Outdated", tone: "waits" },
  failed: { shape: "failed", word: "Failed", tone: "wrong" },
};

const SEVERITY = Object.keys(DATASET_STATES);

export function worstFirst(all: readonly DatasetStatus[]): DatasetStatus[] {
  return [...all].sort((a, b) => SEVERITY.indexOf(b.state) - SEVERITY.indexOf(a.state));
}

/** Returns the datasets that need a refresh, except those that only await their deployment's first run. */
export function behind(all: readonly DatasetStatus[]): DatasetStatus[] {
  return worstFirst(all.filter((it) => it.acceptable || (it.refreshable && (it.state !== "incomplete" || (it.partition !== "" && !it.running)))));
}

/** Adds the pipelines whose datasets are behind or lack rows to those with other problems. */
export function withDatasets(problems: ReadonlyMap<Pipeline, State>, pipelines: readonly Pipeline[], datasets: readonly DatasetStatus[]): Map<Pipeline, State> {
  const lacking = datasets.filter((it) => it.state === "incomplete" && !it.refreshable);
  const states = new Map([...lacking, ...behind(datasets).reverse()].map((it) => [`${it.herd}/${it.pipeline}`, DATASET_STATES[it.state]]));
  return new Map(pipelines.flatMap((it) => {
    const state = problems.get(it) ?? states.get(`${it.herd}/${it.name}`);
    return state ? [[it, state] as const] : [];
  }));
}
