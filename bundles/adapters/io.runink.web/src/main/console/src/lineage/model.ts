import type { DiagramNode } from "../diagram/diagram";
import type { Edge } from "../diagram/layout";
import { ended, state, type Pipeline, type State } from "../judge";
import type { Dataset } from "../model";
import { DATASET_STATES, worstFirst, type DatasetStatus } from "../overview/datasets";
import { many } from "../text";
import { shortNames } from "./datasets";

export interface GraphNode extends DiagramNode {
  readonly pipeline?: Pipeline;
  readonly dataset?: Dataset;
  readonly status?: DatasetStatus | undefined;
}

export interface Graph {
  readonly nodes: readonly GraphNode[];
  readonly edges: readonly Edge[];
  /** Links each pipeline to all of its datasets, including those that `edges` links to each other instead. */
  readonly uses: readonly Edge[];
}

const NOT_RUN: State = { shape: "waiting", word: "Not run yet", tone: "" };
const NOT_WRITTEN: State = { shape: "waiting", word: "Not written yet", tone: "" };
const WRITTEN: State = { shape: "completed", word: "Written", tone: "ok" };
const PERSONAL = "personal";

function pipelineId(herd: string, name: string): string {
  return `pipeline:${herd}/${name}`;
}

/**
 * Builds the graph of pipelines and datasets. A dataset that several herds use is one node.
 *
 * @param problems the states of the unhealthy pipelines, as on the overview
 * @param derived the URIs of datasets with personal data that their own contracts may not mark, and whether all of it is only assumed
 */
export function buildGraph(datasets: readonly Dataset[], pipelines: readonly Pipeline[], problems: ReadonlyMap<Pipeline, State>, derived: ReadonlyMap<string, boolean>, now: number, statuses: readonly DatasetStatus[] = []): Graph {
  const uses = datasets.flatMap(({ uri, herd, writers, readers, includes }): Edge[] => [
    ...writers.map((it) => ({ from: pipelineId(herd, it.pipeline), to: uri })),
    ...readers.map((it) => ({ from: uri, to: pipelineId(herd, it.pipeline) })),
    ...includes.map((from) => ({ from, to: uri, dashed: true })),
  ]);
  const { edges, reported } = linkParts(datasets, uses);
  const merged = mergeHerds(datasets);
  const name = shortNames([...merged.values()]);
  const inputs = adjacency(uses, "to", "from");
  const lastWrite = (uri: string) => Math.max(0, ...(merged.get(uri)?.writers ?? []).map((it) => (it.lastStarted ? Date.parse(it.lastStarted) : 0)));
  const marked = (uri: string) => derived.has(uri) || merged.get(uri)?.columns.some((it) => it.personal);
  const personal = [...merged.values()].filter((it) => [it.uri, ...it.includes].some(marked)).map((it) => it.uri);
  const copies = new Set(reach(adjacency(reported, "from", "to"), personal));

  const datasetNodes = [...merged].map(([id, dataset]): GraphNode => {
    const writers = inputs(id).filter((it) => !merged.has(it));
    const sources = writers.flatMap(inputs).flatMap((it) => [it, ...(merged.get(it)?.includes ?? [])]);
    // Dead-letter queues and tasks declare no columns, and may copy whatever their pipeline reads.
    const copied = dataset.writers.some((it) => (it.inputs ? copies.has(id) : sources.some(marked)));
    // The columns of a reported dataset come from its readers, whose contracts may lack the marks.
    const possible = ((dataset.columns.length === 0 || dataset.writers.some((it) => it.inputs)) && copied) || dataset.includes.some(marked);
    const assumed = derived.get(id) && !dataset.columns.some((it) => it.personal);
    const node = { id, dataset, label: name(id), badge: assumed ? `assumed ${PERSONAL}` : marked(id) ? PERSONAL : possible ? `may be ${PERSONAL}` : undefined };
    if (writers.length === 0) return { ...node, detail: dataset.includes.length > 0 ? `Includes ${many(dataset.includes.length, "dataset")}` : "External" };
    const written = lastWrite(id);
    const stated = statuses.filter((it) => dataset.writers.some((one) => one.node === it.node && one.pipeline === it.pipeline) && writers.includes(pipelineId(it.herd, it.pipeline)));
    // The outputs of a task share its node, and the catalog spells the address of a table differently.
    const named = stated.filter((it) => [".", "/"].some((separator) => id.endsWith(separator + it.dataset.slice(it.dataset.lastIndexOf("/") + 1))));
    const [status] = worstFirst(named.length > 0 ? named : stated);
    if (written === 0 && status?.state !== "failed") return { ...node, status, state: NOT_WRITTEN, detail: NOT_WRITTEN.word };
    const shown = status ? DATASET_STATES[status.state] : WRITTEN;
    return { ...node, status, state: shown, detail: written === 0 ? shown.word : `${shown.word}, ${age(now - written)} old` };
  });
  const pipelineNodes = pipelines.map((pipeline): GraphNode => {
    const run = pipeline.runs.find((it) => !ended(it.status)) ?? pipeline.runs[0];
    const latest = run ? state(run.status) : NOT_RUN;
    const status = latest.tone === "running" ? latest : problems.get(pipeline) ?? latest;
    return { id: pipelineId(pipeline.herd, pipeline.name), pipeline, label: pipelines.some((it) => it.name === pipeline.name && it !== pipeline) ? `${pipeline.name} (${pipeline.herd})` : pipeline.name, state: status, detail: status.word, rounded: true };
  });
  return { nodes: [...datasetNodes, ...pipelineNodes], edges, uses };
}

/**
 * Links the datasets that a task has reported to their own inputs. The task keeps an edge only to the first dataset of each
 * chain, because edges to all of them would hide the chains. `reported` has the edges that lead to these datasets and tasks.
 */
function linkParts(datasets: readonly Dataset[], uses: readonly Edge[]): { edges: Edge[]; reported: Edge[] } {
  const key = (from: string, to: string) => `${from}\n${to}`;
  const writes = datasets.flatMap(({ uri, herd, writers }) => writers.map(({ pipeline, inputs }) => ({ task: pipelineId(herd, pipeline), uri, inputs })));
  const parts = new Set(writes.filter((it) => it.inputs).map((it) => key(it.task, it.uri)));
  // The other outputs of a task may depend on all of its inputs.
  const opaque = new Set(writes.filter((it) => !it.inputs).map((it) => it.task));
  const edges = new Map(uses.map((it) => [key(it.from, it.to), it]));
  const targets = new Set<string>();
  for (const { task, uri, inputs } of writes) {
    if (!inputs) continue;
    targets.add(task).add(uri);
    if (inputs.some((it) => parts.has(key(task, it)))) edges.delete(key(task, uri));
    else edges.set(key(task, uri), { from: task, to: uri, dashed: true });
    for (const from of inputs) {
      edges.set(key(from, uri), { from, to: uri });
      if (!opaque.has(task)) edges.delete(key(from, task));
    }
  }
  return { edges: [...edges.values()], reported: [...edges.values()].filter((it) => targets.has(it.to)) };
}

function mergeHerds(datasets: readonly Dataset[]): Map<string, Dataset> {
  const merged = new Map<string, Dataset>();
  for (const dataset of datasets) {
    const other = merged.get(dataset.uri);
    if (!other) {
      merged.set(dataset.uri, dataset);
      continue;
    }
    const columns = [...other.columns, ...dataset.columns];
    merged.set(dataset.uri, {
      ...(other.writers.length > 0 ? other : dataset),
      writers: [...other.writers, ...dataset.writers],
      includes: [...new Set([...other.includes, ...dataset.includes])],
      columns: [...new Map([...columns, ...columns.filter((it) => it.personal)].map((it) => [it.name, it])).values()],
    });
  }
  return merged;
}

function age(millis: number): string {
  const minutes = Math.max(1, Math.floor(millis / 60_000));
  return minutes < 120 ? `${minutes} min` : minutes < 2880 ? `${Math.floor(minutes / 60)} h` : `${Math.floor(minutes / 1440)} days`;
}

function adjacency(edges: readonly Edge[], start: "from" | "to", end: "from" | "to"): (id: string) => string[] {
  const lists = new Map<string, string[]>();
  for (const edge of edges) {
    const list = lists.get(edge[start]) ?? [];
    list.push(edge[end]);
    lists.set(edge[start], list);
  }
  return (id) => lists.get(id) ?? [];
}

/** Returns the given nodes and those that are strictly upstream or downstream, at most `depth` edges away. */
export function related(edges: readonly Edge[], ids: readonly string[], depth = Infinity): Set<string> {
  return new Set([adjacency(edges, "from", "to"), adjacency(edges, "to", "from")].flatMap((next) => reach(next, ids, depth)));
}

function reach(next: (id: string) => string[], ids: readonly string[], depth = Infinity): string[] {
  const distances = new Map(ids.map((id) => [id, 0]));
  // Iteration also visits the entries that it adds, which makes this a breadth-first search.
  for (const [id, distance] of distances) {
    for (const other of distance < depth ? next(id) : []) if (!distances.has(other)) distances.set(other, distance + 1);
  }
  return [...distances.keys()];
}

export interface Filter {
  readonly focus: string | null;
  readonly text: string;
  readonly personal: boolean;
}

/** Returns the nodes that pass all filters. Matches keep their direct neighbors, for context. */
export function filterNodes({ nodes, edges, uses }: Graph, { focus, text, personal }: Filter): GraphNode[] {
  const around = (links: readonly Edge[], test: (node: GraphNode) => boolean) => related(links, nodes.filter(test).map((it) => it.id), 1);
  // The inputs of a task are upstream of it, even if they are linked only to its datasets.
  const inputs = uses.filter((it) => it.to === focus);
  const sets = [
    ...(focus === null ? [] : [related([...edges, ...inputs], [focus])]),
    ...(text === "" ? [] : [around(edges, (it) => (it.pipeline?.name ?? it.id).toLowerCase().includes(text.toLowerCase()))]),
    ...(personal ? [around(uses, (it) => it.badge !== undefined)] : []),
  ];
  return nodes.filter((node) => sets.every((it) => it.has(node.id)));
}
