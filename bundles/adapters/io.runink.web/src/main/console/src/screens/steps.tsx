import { counts, type Counts } from "../execution/steps";
import type { Graph, GraphRow, Line } from "../graph";
import type { Contract, Dag, Node, Report, RunDetail, StepReport } from "../model";
import { Rail, railWidth, StepName, type Flow } from "../parts/rail";
import { Rows, Table } from "../parts/table";
import { Axis, Bar, TimeKey, timeline } from "../parts/timeline";
import { bytes, count, duration, file, plain } from "../text";

/** The steps of one run: the graph, with each step's duration and resource usage. */

/** Returns a step's label. `uris` replace those of the scenario, by step. */
export function title({ node, kind }: GraphRow, uris: Readonly<Record<string, string>> = {}): string {
  const uri = Object.hasOwn(uris, node.name) ? uris[node.name] : node.uri;
  if (uri && kind === "source") return `Read ${file(uri)}`;
  if (uri && kind === "sink") return `Write ${file(uri)}`;
  return plain(node.name);
}

/** Returns the declared contracts, omitting those that are inferred for the outputs of steps. */
export function declared({ nodes, contracts }: Dag): readonly Contract[] {
  const made = new Set(nodes.map((it) => `${it.name}.rows`));
  return contracts.filter((it) => !made.has(it.name));
}

/** Returns the row count of each edge, as far as the step reports provide it. */
export function flow({ inputs }: Graph, report: Report | null): Flow {
  const steps = byStep(report);
  const totals = new Map((report?.balance?.edges ?? []).map((it) => [`${it.from}\n${it.to}`, it.left.rows]));
  const on = ({ edge }: Line): number | null => {
    const total = totals.get(`${edge.from}\n${edge.to}`);
    if (total !== undefined) return total;
    const to = steps.get(edge.to);
    // A step's input count equals that of its edge, unless it has several incoming edges.
    if (to && inputs.get(edge.to) === 1) return to.rowsIn;
    return steps.get(edge.from)?.rowsOut ?? null;
  };
  return { on, most: Math.max(0, ...[...steps.values()].map((it) => Math.max(it.rowsIn, it.rowsOut))) };
}

const reported = new WeakMap<Report, ReadonlyMap<string, StepReport>>();

/** Returns a run's step reports by step name. */
export function byStep(report: Report | null): ReadonlyMap<string, StepReport> {
  if (!report) return new Map();
  const known = reported.get(report) ?? new Map(report.steps.map((it) => [it.step, it]));
  reported.set(report, known);
  return known;
}

/** Rows that a step neither passed on nor rejected; unknown without a row balance. */
export function filtered({ name }: Node, report: Report): number {
  return report.balance?.nodes.find((it) => it.node === name)?.filtered.rows ?? 0;
}

export interface RunSteps {
  readonly graph: Graph;
  readonly run: RunDetail;
  readonly failed: readonly string[];
  readonly uris: Readonly<Record<string, string>>;
}

/** Renders the steps, with their rows so far while the run is active. */
export function StepTable({ graph, run, failed, uris }: RunSteps) {
  const { report } = run;
  const counted = counts(run);
  const steps = byStep(report);
  const time = report && report.steps.length > 0 ? timeline(report) : null;
  const stopped = new Set(failed);
  const note = (row: GraphRow, step: Counts | undefined) => {
    if (stopped.has(row.node.name)) return "stopped the run";
    if (!step) return report ? "not counted" : "no counts yet";
    return row.kind === "sink" && run.status === "completed" ? `${count(step.rowsOut)} written` : undefined;
  };
  const wide = railWidth(graph);
  const lines = flow(graph, report);
  return (
    <>
      <Table
        kind="steps" label="Steps"
        head={<tr><th>Step and output rows</th><th class="time">{report ? <span class="unseen">Time</span> : "Throughput"}{time && <Axis of={time} />}</th><th class="num wide">Rows in</th><th class="num wide">Busy</th><th class="num wide">Memory</th></tr>}
      >
        <Rows items={graph.rows} columns={5} row={(row) => {
          const step = steps.get(row.node.name);
          const rows = counted.get(row.node.name);
          const gone = report ? filtered(row.node, report) : 0;
          return (
            <tr key={row.node.name}>
              <th scope="row">
                <div class="step">
                  <Rail row={row} flow={lines} wide={wide} rejected={rows?.rejected ?? 0} filtered={gone} fate={stopped.has(row.node.name) ? "failed" : rows ? undefined : "unreached"} />
                  <StepName name={title(row, uris)} passed={rows?.rowsOut ?? null} rejected={rows?.rejected ?? 0} filtered={gone} note={note(row, rows)} />
                </div>
              </th>
              <td class="time">
                {step && time && <Bar of={time} step={step} writes={row.kind === "sink"} />}
                {rows?.rowsPerSecond !== undefined && `${count(rows.rowsPerSecond)} rows/s`}
              </td>
              <td class="num wide">{count(rows?.rowsIn)}</td>
              <td class="num wide">{step ? duration(step.millis) : "–"}</td>
              <td class="num wide">{step ? `${bytes(step.memoryPeakBytes)} of ${bytes(step.memoryLimitBytes)}` : "–"}</td>
            </tr>
          );
        }} />
      </Table>
      {time && <TimeKey of={time} />}
    </>
  );
}
