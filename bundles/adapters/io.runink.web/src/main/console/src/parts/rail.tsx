import type { Graph, GraphRow, Line } from "../graph";
import { count } from "../text";

/** Draws one row's section of the graph. Line widths reflect row counts. */

const FIRST = 9;
const LANE = 16;
/** Further lines overlap in the last lane, to leave space for the names. */
const LANES = 11;
/** The vertical positions of the node and of the next row. */
const NODE = 14;
const END = 46;

export interface Flow {
  /** The row count of the widest line. */
  readonly most: number;
  /** Returns the row count of an edge; null if it was not counted. */
  readonly on: (line: Line) => number | null;
}

function x(lane: number): number {
  return FIRST + Math.min(lane, LANES - 1) * LANE;
}

/** Keeps only one of the overlapping lines that pass through the last lane. */
function seen(lines: readonly Line[]): readonly Line[] {
  const first = lines.findIndex((it) => it.lane >= LANES - 1 && !it.here);
  return lines.filter((it, i) => it.here || it.lane < LANES - 1 || i === first);
}

function width(flow: Flow, line: Line): string {
  const rows = flow.on(line);
  return rows === null || flow.most === 0 ? "1.3" : (1.3 + (5.2 * rows) / flow.most).toFixed(1);
}

export function railWidth({ lanes }: Graph): number {
  return Math.max(46, x(lanes - 1) + 21);
}

interface Props {
  readonly row: GraphRow;
  readonly flow: Flow;
  readonly wide: number;
  readonly rejected: number;
  readonly filtered: number;
  /** Whether the step stopped the run, was not reached, or is the one being viewed. */
  readonly fate?: "failed" | "unreached" | "here" | undefined;
}

export function Rail({ row, flow, wide, rejected, filtered, fate }: Props) {
  const at = x(row.lane);
  return (
    <svg class="rail" width={wide} aria-hidden="true">
      {seen(row.above).map((it) => <path key={`a${it.lane}`} class="l-data" stroke-width={width(flow, it)} d={above(it, at)} />)}
      {seen(row.below).map((it) => <path key={`b${it.lane}`} class="l-data" stroke-width={width(flow, it)} d={below(it, at)} />)}
      {rejected > 0 && (
        <>
          <path class="l-wrong" stroke-width="1.3" d={`M${at} ${NODE}c0 16 12 19 17 19`} />
          <path class="f-wrong" d={`M${at + 20} 28.5l4.5 4.5-4.5 4.5-4.5-4.5z`} />
        </>
      )}
      {rejected === 0 && filtered > 0 && (
        <>
          <path class="l-data" stroke-width="1.3" d={`M${at} ${NODE}c0 16 12 19 17 19`} />
          <circle class="f-paper l-data" cx={at + 20} cy="33" r="3" stroke-width="1.5" />
        </>
      )}
      <Point at={at} kind={row.kind} fate={fate} />
    </svg>
  );
}

function above(line: Line, at: number): string {
  const from = x(line.lane);
  if (!line.here) return `M${from} -1V${NODE}`;
  return from === at ? `M${at} -1V${NODE}` : `M${from} -1C${from} 8 ${at} 4 ${at} ${NODE}`;
}

function below(line: Line, at: number): string {
  const goal = x(line.lane);
  return line.here && goal !== at ? `M${at} ${NODE}C${at} 34 ${goal} 22 ${goal} ${END}` : `M${goal} ${NODE}V${END}`;
}

function Point({ at, kind, fate }: { at: number; kind: GraphRow["kind"]; fate: Props["fate"] }) {
  if (fate === "failed") return <path class="l-wrong" stroke-width="2.4" d={`M${at - 4.5} 9.5l9 9M${at + 4.5} 9.5l-9 9`} />;
  if (fate === "unreached") return <><circle class="f-paper" cx={at} cy={NODE} r="4.5" /><circle class="l-data" cx={at} cy={NODE} r="4" stroke-width="1.5" /></>;
  if (fate === "here") return <path class="f-accent" d={`M${at - 6} 8h12v12h-12z`} />;
  return kind === "step" ? <circle class="f-ink" cx={at} cy={NODE} r="4.5" /> : <path class="f-ink" d={`M${at - 5} 9h10v10h-10z`} />;
}

/** Renders a step's name above its output row count. */
export function StepName({ name, passed, rejected, filtered, note }: { name: string; passed: number | null; rejected: number; filtered: number; note?: string | undefined }) {
  return (
    <div>
      <span title={name}>{name}</span>
      <span>
        {note ?? count(passed)}
        {rejected > 0 && <>, <span class="is-wrong">{count(rejected)} rejected</span></>}
        {filtered > 0 && <>, {count(filtered)} filtered</>}
      </span>
    </div>
  );
}
