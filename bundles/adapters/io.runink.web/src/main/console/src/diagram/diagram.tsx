import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { State } from "../judge";
import { plain } from "../text";
import { layout, neighbor, NODE, type Edge, type Point } from "./layout";
import { useViewport } from "./viewport";
import "./diagram.css";

export interface DiagramNode {
  readonly id: string;
  readonly label: string;
  /** The second line. */
  readonly detail?: string | undefined;
  /** Gives the node its color and icon. */
  readonly state?: State | undefined;
  /** A word on the node's top border. */
  readonly badge?: string | undefined;
  /** Distinguishes processes from data. */
  readonly rounded?: boolean;
}

interface Props {
  /** The accessible name. */
  readonly label: string;
  readonly nodes: readonly DiagramNode[];
  /** Edges to or from unknown nodes are ignored. */
  readonly edges: readonly Edge[];
  readonly selected?: string | null | undefined;
  readonly onSelect: (id: string) => void;
}

const ZOOM_STEP = 1.4;
/** Below this scale, text is illegible and only slows rendering. */
const TEXT_SCALE = 0.2;

/** Renders a zoomable directed graph. Changes of labels and states preserve its layout, zoom and position. */
export function Diagram({ label, nodes, edges: allEdges, selected, onSelect }: Props) {
  const structure = JSON.stringify([nodes.map((it) => it.id), allEdges]);
  const { edges, drawing } = useMemo(() => {
    const ids = new Set(nodes.map((it) => it.id));
    const edges = allEdges.filter((it) => ids.has(it.from) && ids.has(it.to));
    return { edges, drawing: layout([...ids], edges) };
  }, [structure]);
  const { ref, scale, visible, zoom, fit, handlers } = useViewport(drawing, selected);
  const [focused, setFocused] = useState<string>();
  const tabStop = [focused, selected, nodes[0]?.id].find((it) => it != null && drawing.centers.has(it));
  // The target of an arrow key may have to be rendered before it can take the focus.
  const [target, setTarget] = useState<{ id: string }>();
  useLayoutEffect(() => {
    if (target) ref.current?.querySelector<SVGElement>(`[data-node="${CSS.escape(target.id)}"]`)?.focus();
  }, [target]);

  function onKeyDown(event: KeyboardEvent): void {
    const id = nodeOf(event);
    if (id === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Enter" || event.key === " ") onSelect(id);
    else if (event.key === "+" || event.key === "=") zoom(ZOOM_STEP);
    else if (event.key === "-") zoom(1 / ZOOM_STEP);
    else if (event.key === "0") fit();
    else if (event.key.startsWith("Arrow")) setTarget({ id: neighbor(drawing.centers, edges, id, event.key) ?? id });
    else return;
    event.preventDefault();
  }

  function onClick(event: MouseEvent): void {
    const id = nodeOf(event);
    if (id !== undefined) onSelect(id);
  }

  const center = (id: string) => drawing.centers.get(id);
  const edgeClass = (it: Edge) => `edge${it.dashed ? " dashed" : ""}${it.from === selected || it.to === selected ? " adjacent" : ""}`;
  return (
    <div class="diagram" role="group" aria-label={label}>
      <div class="diagram-view" ref={ref} {...handlers} onKeyDown={onKeyDown} onClick={onClick} onFocusIn={(it) => setFocused(nodeOf(it))}>
        {scale > 0 && (
          <svg width={drawing.width * scale} height={drawing.height * scale} viewBox={`0 0 ${drawing.width} ${drawing.height}`}>
            {edges.flatMap((it, i) => (visible(center(it.from), center(it.to)) ? <path key={i} d={drawing.paths[i]} class={edgeClass(it)} /> : []))}
            {nodes.filter(({ id }) => id === tabStop || id === target?.id || visible(center(id))).map((it) => (
              <Box key={it.id} node={it} center={center(it.id)} selected={it.id === selected} tabStop={it.id === tabStop} labeled={scale >= TEXT_SCALE} />
            ))}
          </svg>
        )}
      </div>
      <div class="diagram-zoom">
        <span class="quiet wide">Drag to pan. Ctrl and the wheel zoom. Arrow keys move between nodes.</span>
        <button type="button" class="plain" aria-label="Zoom out" onClick={() => zoom(1 / ZOOM_STEP)}>−</button>
        <button type="button" class="plain" aria-label="Zoom in" onClick={() => zoom(ZOOM_STEP)}>+</button>
        <button type="button" class="plain" onClick={fit}>Fit</button>
      </div>
    </div>
  );
}

function nodeOf(event: Event): string | undefined {
  return (event.target as Element).closest<SVGElement>("[data-node]")?.dataset["node"];
}

function Box({ node, center, selected, tabStop, labeled }: { node: DiagramNode; center: Point | undefined; selected: boolean; tabStop: boolean; labeled: boolean }) {
  if (!center) return null;
  const { id, label, detail, state, badge } = node;
  return (
    <g
      class={`diagram-node ${state?.tone ?? ""}`} data-node={id} role="button" aria-pressed={selected} tabindex={tabStop ? 0 : -1}
      transform={`translate(${center.x - NODE.width / 2} ${center.y - NODE.height / 2})`}
    >
      <title>{plain([label, state?.word, detail, badge].filter(Boolean).join(", "))}</title>
      <rect width={NODE.width} height={NODE.height} rx={node.rounded ? 16 : 3} />
      {labeled && <Labels node={node} />}
    </g>
  );
}

function Labels({ node: { label, detail, state, badge } }: { node: DiagramNode }) {
  return (
    <>
      {state && <use href={`#${state.shape}`} x="10" y={detail ? 9 : 17} width="12" height="12" />}
      <text class="label" x={state ? 27 : 10} y={detail ? 20 : 28}>{shorten(label, 13, NODE.width - (state ? 33 : 16))}</text>
      {detail && <text x="10" y="37">{shorten(detail, 12, NODE.width - 16)}</text>}
      {badge && <text class="badge" x={NODE.width - 10} y="3">{badge}</text>}
    </>
  );
}

/** Measures text at a font size of 100 px. */
const ruler = document.createElement("canvas").getContext("2d");
if (ruler) ruler.font = `500 100px ${getComputedStyle(document.body).fontFamily}`;

/** SVG text has no ellipsis. Names tend to differ at either end, so the middle is dropped. */
function shorten(text: string, fontSize: number, width: number): string {
  let shown = plain(text);
  const letters = Array.from(shown);
  for (let half = Math.min(16, letters.length >> 1); half > 0 && ruler && ruler.measureText(shown).width * fontSize > 100 * width; half--) {
    shown = [...letters.slice(0, half - 1), "…", ...letters.slice(-half)].join("");
  }
  return shown;
}
