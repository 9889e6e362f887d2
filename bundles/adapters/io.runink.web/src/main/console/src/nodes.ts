/** Helpers for the status of cluster nodes, and the actions on them. */

import type { State } from "./judge";
import type { ClusterNode, Slice } from "./model";
import type { Deed } from "./parts/deeds";
import { count, many, plain } from "./text";

const STATES: Readonly<Record<string, State>> = {
  ready: { shape: "fine", word: "Ready", tone: "" },
  draining: { shape: "held", word: "Draining", tone: "" },
  lost: { shape: "failed", word: "Lost", tone: "wrong" },
};

/** Returns whether a node accepts runs; null for a node that executes only local commands. */
export function condition({ status }: ClusterNode): State | null {
  return STATES[status] ?? null;
}

export function working(it: ClusterNode): number {
  return it.runs.length + it.others;
}

/** Returns the page headline: lost nodes, or else nodes taken out of service, or else the node count. */
export function headline(nodes: readonly ClusterNode[]): string {
  const lost = nodes.filter((it) => it.status === "lost").length;
  if (lost > 0) return `${count(lost)} of ${many(nodes.length, "node")} ${lost === 1 ? "is" : "are"} lost`;
  const draining = nodes.filter((it) => it.status === "draining").length;
  return draining > 0 ? `${count(draining)} of ${many(nodes.length, "node")} ${draining === 1 ? "is" : "are"} draining` : `${many(nodes.length, "node")}, ready`;
}

/** Describes the number of slices that runs have claimed, and the number in the warm pool. */
export function occupation(slices: readonly Pick<Slice, "state">[]): string {
  const claimed = slices.filter((it) => it.state === "WORKING").length;
  const warm = slices.length - claimed;
  return `${many(claimed, "active slice")}${warm > 0 ? `, ${count(warm)} idle` : ""}`;
}

/** How long a draining node's runs may continue; the default of `runi nodes drain`. */
const WITHIN = "10m";

/** Returns the actions for a node's state. They require a permission that only the policy for all herds grants. */
export function offers(it: ClusterNode): Deed[] {
  const path = `nodes/${encodeURIComponent(it.name)}`;
  const deed = { needs: "node.write", herd: "*" };
  switch (it.status) {
    case "ready": {
      const runs = working(it);
      const ask = { ask: `${many(runs, "run")} can continue for 10 minutes. Unfinished runs then restart on nodes that can access their files.` };
      return [{ ...deed, does: "Drain", path: `${path}/drain`, body: { within: WITHIN }, ...(runs > 0 ? ask : {}) }];
    }
    case "draining":
      return [{ ...deed, does: "Resume", path: `${path}/resume` }];
    case "lost":
      return [{ ...deed, does: "Forget", path: `${path}/forget`, ask: `Forget ${plain(it.name)} permanently? Runs waiting for it will fail, and its files will be treated as lost.` }];
    default:
      return [];
  }
}
