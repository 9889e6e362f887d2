import type { Dag, Edge, Node } from "./model";

/**
 * A DAG laid out with one step per row, and edges in vertical lanes next to the names. The edges that cross a row are
 * computed only for rendered rows, since a wide DAG has thousands of rows with hundreds of edges each.
 */
export interface Graph {
  readonly rows: readonly GraphRow[];
  /** The maximum number of parallel lanes. */
  readonly lanes: number;
  /** The number of incoming edges, by step name. */
  readonly inputs: ReadonlyMap<string, number>;
}

export interface GraphRow {
  readonly node: Node;
  readonly kind: "source" | "step" | "sink";
  readonly lane: number;
  /** Lines that enter from above, and either end at this node or pass it. */
  readonly above: readonly Line[];
  /** Lines that continue below, and either start at this node or pass it. */
  readonly below: readonly Line[];
}

export interface Line {
  readonly lane: number;
  readonly here: boolean;
  readonly edge: Edge;
}

/** A line with its first and last row. */
interface Drawn {
  readonly lane: number;
  readonly edge: Edge;
  readonly from: number;
  readonly to: number;
}

/** The number of rows per bucket; lines are indexed by the buckets that they cross. */
const PART = 64;

/** Caches layouts: a DAG is immutable, but is rendered again with every response on its page. */
const drawn = new WeakMap<object, Graph>();

/** Lays out the steps in DAG order, omitting the dead-letter queue. */
export function graph(dag: Pick<Dag, "nodes" | "edges">): Graph {
  const known = drawn.get(dag) ?? laidOut(dag);
  drawn.set(dag, known);
  return known;
}

function laidOut(dag: Pick<Dag, "nodes" | "edges">): Graph {
  const edges = dag.edges.filter((it) => it.kind !== "REJECTIONS");
  const refused = new Set(dag.edges.filter((it) => it.kind === "REJECTIONS").map((it) => it.to));
  const reached = new Set(edges.map((it) => it.to));
  const nodes = ordered(dag.nodes.filter((it) => !refused.has(it.name) || reached.has(it.name)), edges);
  const places = new Map(nodes.map((it, i) => [it.name, i]));
  const leaving = new Map<string, Edge[]>();
  for (const edge of edges) push(leaving, edge.from, edge);
  const taken: boolean[] = [];
  const beside: Drawn[][] = [];
  const ending = new Map<string, Drawn[]>();
  const rows = nodes.map((node, i): GraphRow => {
    const ends = ending.get(node.name) ?? [];
    for (const it of ends) taken[it.lane] = false;
    const lane = ends.length > 0 ? ends.reduce((least, it) => Math.min(least, it.lane), Infinity) : free(taken);
    const out = leaving.get(node.name) ?? [];
    out.forEach((edge, nth) => {
      const goal = places.get(edge.to) ?? -1;
      // An edge to an earlier row is drawn to the bottom.
      const line = { lane: nth === 0 ? lane : free(taken), edge, from: i, to: goal > i ? goal : nodes.length };
      taken[line.lane] = true;
      for (let part = Math.floor(i / PART); part <= Math.floor(line.to / PART); part++) (beside[part] ??= []).push(line);
      if (goal > i) push(ending, edge.to, line);
    });
    return {
      node,
      kind: ends.length === 0 ? "source" : out.length === 0 ? "sink" : "step",
      lane,
      get above() {
        return passing(beside[Math.floor(i / PART)], (it) => it.from < i && i <= it.to, (it) => it.to === i);
      },
      get below() {
        return passing(beside[Math.floor(i / PART)], (it) => it.from <= i && i < it.to, (it) => it.from === i);
      },
    };
  });
  return { rows, lanes: taken.length, inputs: new Map([...ending].map(([name, all]) => [name, all.length])) };
}

function passing(lines: readonly Drawn[] | undefined, passes: (line: Drawn) => boolean, here: (line: Drawn) => boolean): Line[] {
  return (lines ?? []).filter(passes).sort((a, b) => a.lane - b.lane).map((it) => ({ lane: it.lane, edge: it.edge, here: here(it) }));
}

function free(taken: boolean[]): number {
  const lane = taken.indexOf(false);
  return lane < 0 ? taken.push(false) - 1 : lane;
}

function push<T>(all: Map<string, T[]>, key: string, value: T): void {
  const known = all.get(key);
  if (known) known.push(value);
  else all.set(key, [value]);
}

/** Sorts nodes topologically, placing each as close to its inputs as possible. */
function ordered(nodes: readonly Node[], edges: readonly Edge[]): Node[] {
  const byName = new Map(nodes.map((it) => [it.name, it]));
  const missing = new Map(nodes.map((it) => [it.name, 0]));
  const next = new Map<string, string[]>();
  for (const { from, to } of edges) {
    missing.set(to, (missing.get(to) ?? 0) + 1);
    push(next, from, to);
  }
  const ready = nodes.filter((it) => missing.get(it.name) === 0).reverse();
  const all: Node[] = [];
  for (let node = ready.pop(); node; node = ready.pop()) {
    all.push(node);
    for (const name of [...(next.get(node.name) ?? [])].reverse()) {
      const left = (missing.get(name) ?? 0) - 1;
      missing.set(name, left);
      const follower = byName.get(name);
      if (left === 0 && follower) ready.push(follower);
    }
  }
  // A pipeline that reads its own earlier output forms a cycle; those nodes go last.
  const placed = new Set(all);
  return [...all, ...nodes.filter((it) => !placed.has(it))];
}
