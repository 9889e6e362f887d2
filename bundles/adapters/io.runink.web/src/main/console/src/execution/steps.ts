import type { Dag, RunDetail } from "../model";
import { file } from "../text";

/** The counts of a step: final ones, or those so far with the throughput. */
export interface Counts {
  readonly rowsIn: number;
  readonly rowsOut: number;
  readonly rejected: number;
  readonly rowsPerSecond?: number;
}

export function counts(run: RunDetail): ReadonlyMap<string, Counts> {
  return new Map((run.report?.steps ?? run.progress?.steps ?? []).map((it) => [it.step, it]));
}

function lastSegment(uri: string): string {
  return file(uri).replace(/.*\//, "");
}

const KEY_LENGTHS = { month: 7, day: 10, hour: 13 };

/** Fills placeholders as `PartitionKey` and `Bindings` do. A failed or unfinished run reports no URIs. */
function filled(uri: string, { partition, parameters }: RunDetail): string {
  return uri
    .replace(/\{(hour|day|month)([+-]\d{1,3})?}/g, (text, unit: keyof typeof KEY_LENGTHS, offset: string | undefined) => {
      const length = KEY_LENGTHS[unit];
      if (!partition || partition.length < length) return text;
      const time = new Date(partition.slice(0, length) + "0000-01-01T00:00Z".slice(length));
      if (unit === "month") time.setUTCMonth(time.getUTCMonth() + Number(offset ?? 0));
      else time.setUTCHours(time.getUTCHours() + Number(offset ?? 0) * (unit === "day" ? 24 : 1));
      return time.toISOString().slice(0, length);
    })
    .replace(/\{([^{}]+)}/g, (text, name: string) => (Object.hasOwn(parameters, name) ? parameters[name] : null) ?? text);
}

/** Returns the URIs that a run uses instead of the scenario's, by step: overrides, and names with placeholders filled. */
export function actualUris(run: RunDetail, dag: Dag): Record<string, string> {
  const templates = new Set(dag.nodes.filter((it) => lastSegment(it.uri ?? "").includes("{")).map((it) => it.name));
  const reported = [...(run.report?.inputs ?? []), ...(run.report?.outputs ?? [])].filter((it) => it.uri && templates.has(it.name));
  const bound = dag.nodes.flatMap(({ name, uri }) => (uri && filled(uri, run) !== uri ? [[name, filled(uri, run)] as const] : []));
  return { ...Object.fromEntries(bound), ...Object.fromEntries(reported.map((it) => [it.name, it.uri])), ...run.overrides };
}

/** How messages name steps. A slice that dies names all of its steps. */
const NAMED = /\b(?:steps?|source|sink|task|output|connector of) '([^']+(?:', '[^']+)*)'/;

/**
 * Returns the steps that failed a run. A report does not record them, so they are found by their rules, or by the name
 * or dataset in the error. Errors of the whole run, such as a timeout, mark no step.
 */
export function failedSteps(run: RunDetail, dag: Dag | undefined): string[] {
  if (run.status !== "failed" || !run.report) return [];
  const stopped = run.report.rules.filter((it) => it.action === "fail-run").map((it) => it.node);
  const named = run.report.problems.flatMap(({ message }) => {
    const names = NAMED.exec(message)?.[1]?.split("', '").filter((name) => !dag || dag.nodes.some((it) => it.name === name)) ?? [];
    if (names.length > 0 || !dag) return names;
    const datasets = new Set([...message.matchAll(/'([^']+)'/g)].map(([, uri = ""]) => uri).filter((it) => it.includes("/")).map(lastSegment));
    const uris = actualUris(run, dag);
    const users = dag.nodes.filter((it) => it.uri && datasets.has(lastSegment(uris[it.name] ?? it.uri)));
    return users.length === 1 ? users.map((it) => it.name) : [];
  });
  return [...new Set(stopped.length > 0 ? stopped : named)];
}
