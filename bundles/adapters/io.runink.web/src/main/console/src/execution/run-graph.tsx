import { address, settle } from "../address";
import { Diagram } from "../diagram/diagram";
import { state } from "../judge";
import type { Edge } from "../model";
import { title, type RunSteps } from "../screens/steps";
import { count, rows } from "../text";
import { counts, type Counts } from "./steps";

/** Shows the steps of a run. Selecting one filters the output. */
export function RunGraph({ graph, run, failed, uris, edges }: RunSteps & { edges: readonly Edge[] }) {
  const counted = counts(run);
  const selected = address.value.query.get("step") ?? failed[0];
  // Steps run concurrently and commit together, so none has completed in a run that was stopped.
  const shared = run.status === "failed" || run.status === "cancelled" ? undefined : state(run.status);
  const nodes = graph.rows.map((row) => {
    const id = row.node.name;
    const step = counted.get(id);
    return {
      id, label: title(row, uris), rounded: row.kind === "step",
      state: failed.includes(id) ? state("failed") : step && shared,
      detail: step && describe(step),
      badge: step?.rejected ? `${count(step.rejected)} rejected` : undefined,
    };
  });
  return <Diagram label="Graph of the steps" nodes={nodes} edges={edges} selected={selected} onSelect={(step) => settle({ step })} />;
}

const COMPACT = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });

/** The table has the exact counts; a node fits 28 characters. */
function describe({ rowsIn, rowsOut, rowsPerSecond }: Counts): string {
  if (rowsPerSecond !== undefined) return `${COMPACT.format(rowsOut)} out, ${COMPACT.format(rowsPerSecond)} rows/s`;
  return rowsIn === rowsOut ? rows(rowsOut) : `${COMPACT.format(rowsIn)} in, ${COMPACT.format(rowsOut)} out`;
}
