import { useMemo } from "preact/hooks";
import { address } from "./address";
import { query, useAnswer, type Answer } from "./api";
import type { Deployment, Groups, Run, Schemas } from "./model";
import type { operations } from "./openapi";

/** Returns the herd selected in the URL; null for all herds that the user may see. */
export function herd(): string | null {
  return address.value.query.get("herd");
}

type RunFilter = Omit<NonNullable<operations["listRuns"]["parameters"]["query"]>, "hide-internal">;

/** Returns the newest runs that match a filter, excluding dry runs. */
export function useRuns(filter: RunFilter = {}): Answer<{ runs: readonly Run[] }> {
  const answer = useAnswer<Schemas["RunList"]>(query("runs", { herd: herd(), ...filter }));
  return useMemo(() => (answer.data ? { ...answer, data: { runs: answer.data.runs.filter((it) => it.purpose !== "trial") } } : answer), [answer]);
}

/** The newest runs of the pipeline that a run or deployment belongs to. */
export function useRunsOf(it: { readonly herd: string; readonly scenario: string }, filter: RunFilter = {}): readonly Run[] {
  return useRuns({ herd: it.herd, pipeline: it.scenario, ...filter }).data?.runs ?? [];
}

/** All pipelines, however long ago they ran. */
export function usePipelines(): Answer<Schemas["PipelineList"]> {
  return useAnswer(query("pipelines", { herd: herd() }));
}

/** The states of all datasets, except past partitions that are current. */
export function useDatasetStates(): Answer<Schemas["DatasetStatusList"]> {
  return useAnswer(query("dataset-states", { herd: herd() }));
}

export function useDeployments(): Answer<{ deployments: readonly Deployment[] }> {
  const answer = useAnswer<Schemas["DeploymentList"]>("deployments");
  return answer.data ? { ...answer, data: { deployments: answer.data.deployments.filter(ours) } } : answer;
}

/**
 * Returns the counts of rejected and open rows, by run.
 *
 * @param follows whether to refetch on changes; otherwise it shares the response of other components
 */
export function useRejected(follows: boolean): Answer<Groups> {
  return useAnswer<Groups>(query("quarantine/groups", { by: "run", herd: herd() }), !follows);
}

export function ours(it: { readonly herd: string }): boolean {
  const chosen = herd();
  return chosen === null || it.herd === chosen;
}
