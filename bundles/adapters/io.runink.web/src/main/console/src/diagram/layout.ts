import { Graph, layout as dagre } from "@dagrejs/dagre";

export interface Edge {
  readonly from: string;
  readonly to: string;
  readonly dashed?: boolean;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly centers: ReadonlyMap<string, Point>;
  /** The SVG path of each edge, in the order of the edges. */
  readonly paths: readonly string[];
}

export const NODE = { width: 184, height: 46 } as const;
const GAP = { x: 40, y: 14 } as const;
const MARGIN = 16;

/** Dagre blocks the page for about 0.2 s at this many nodes and edges, and for a second at 4,000. */
const DAGRE_LIMIT = 500;

/** Lays out a directed graph from left to right. It may have cycles, but both ends of each edge must be among the nodes. */
export function layout(ids: readonly string[], edges: readonly Edge[]): Layout {
  const { centers, bends } = ids.length + edges.length <= DAGRE_LIMIT ? routed(ids, edges) : { centers: layered(ids, edges), bends: [] };
  const points = [...centers.values(), ...bends.flat()];
  return {
    width: points.reduce((max, it) => Math.max(max, it.x), 0) + NODE.width / 2 + MARGIN,
    height: points.reduce((max, it) => Math.max(max, it.y), 0) + NODE.height / 2 + MARGIN,
    centers,
    paths: edges.map((it, i) => path(centers.get(it.from), bends[i] ?? [], centers.get(it.to))),
  };
}

function routed(ids: readonly string[], edges: readonly Edge[]): { centers: Map<string, Point>; bends: Point[][] } {
  const graph = new Graph();
  graph.setGraph({ rankdir: "LR", ranksep: GAP.x, nodesep: GAP.y, edgesep: GAP.y, marginx: MARGIN, marginy: MARGIN });
  // Dagre uses IDs as object keys, so a step named "constructor" needs a prefix.
  const key = (id: string) => `n${id}`;
  const centers = new Map(ids.map((id) => [id, { ...NODE, x: 0, y: 0 }]));
  for (const [id, box] of centers) graph.setNode(key(id), box);
  for (const it of edges) graph.setEdge(key(it.from), key(it.to), {});
  dagre(graph);
  // Only the points inside the layers that an edge crosses are needed; the others lie between layers.
  const crossings = (it: Edge) => (graph.edge(key(it.from), key(it.to)) as { points: Point[] }).points.slice(1, -1).filter((_, i) => i % 2 === 1);
  return { centers, bends: edges.map((it) => (it.from === it.to ? [] : crossings(it))) };
}

/** Places each node one layer after its last input, without minimizing crossings or routing edges around nodes. */
function layered(ids: readonly string[], edges: readonly Edge[]): Map<string, Point> {
  const nodes = new Map(ids.map((id) => [id, { id, inputs: 0, layer: 0, outputs: [] as string[] }]));
  for (const { from, to } of edges) {
    nodes.get(from)?.outputs.push(to);
    const target = nodes.get(to);
    if (target) target.inputs++;
  }
  const centers = new Map<string, Point>();
  const rows: number[] = [];
  // A node follows its last input, so shared sources must precede those that feed only a few nodes.
  const sources = [...nodes.values()].filter((it) => it.inputs === 0).sort((a, b) => Math.max(1, b.outputs.length) - Math.max(1, a.outputs.length));
  // Sources come first. A node that is still unplaced after them is in a cycle, or downstream of one.
  const stack = [...sources, ...nodes.values()].reverse();
  for (let node = stack.pop(); node; node = stack.pop()) {
    if (centers.has(node.id)) continue;
    const row = rows[node.layer] ?? 0;
    rows[node.layer] = row + 1;
    centers.set(node.id, { x: MARGIN + NODE.width / 2 + node.layer * (NODE.width + 3 * GAP.x), y: MARGIN + NODE.height / 2 + row * (NODE.height + GAP.y) });
    for (const next of node.outputs.flatMap((id) => nodes.get(id) ?? [])) {
      next.layer = Math.max(next.layer, node.layer + 1);
      if (--next.inputs === 0) stack.push(next);
    }
  }
  return centers;
}

/** Returns a curve with an arrowhead between the facing sides of two nodes. */
function path(from: Point | undefined, bends: readonly Point[], to: Point | undefined): string {
  if (!from || !to || from === to) return "";
  const direction = to.x < from.x ? -1 : 1;
  const half = (direction * NODE.width) / 2;
  let last = from;
  let text = `M${from.x + half} ${from.y}`;
  for (const next of [...bends, to]) {
    const middle = (last.x + next.x) / 2;
    text += `C${middle} ${last.y} ${middle - 6 * direction} ${next.y} ${next.x - half - 6 * direction} ${next.y}H${next === to ? next.x - half : next.x + half}`;
    last = next;
  }
  return `${text}m${-5 * direction} -3l${5 * direction} 3l${-5 * direction} 3`;
}

const ARROWS: Readonly<Record<string, Point>> = { ArrowLeft: { x: -1, y: 0 }, ArrowRight: { x: 1, y: 0 }, ArrowUp: { x: 0, y: -1 }, ArrowDown: { x: 0, y: 1 } };

/** Returns the node that an arrow key moves to: up and down stay in the layer, left and right prefer connected nodes. */
export function neighbor(centers: Layout["centers"], edges: readonly Edge[], id: string, key: string): string | undefined {
  const arrow = ARROWS[key];
  const start = centers.get(id);
  if (!arrow || !start) return undefined;
  const connected = new Set(edges.flatMap((it) => (it.from === id ? it.to : it.to === id ? it.from : [])));
  return [...centers]
    .map(([other, it]) => ({ other, x: it.x - start.x, y: it.y - start.y }))
    .filter((it) => it.x * arrow.x + it.y * arrow.y > 0 && (arrow.y === 0 || it.x === 0))
    .sort((a, b) => Number(connected.has(b.other)) - Number(connected.has(a.other)) || Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y))[0]?.other;
}
