/** Helpers for distributed engines, and for a pipeline's plan on one. */

import type { Engine, Schemas } from "./model";
import type { Deed } from "./parts/deeds";
import { many, plain } from "./text";

type PlannedSlice = Pick<Schemas["SlicePlan"], "nodes" | "engine">;

export function parts({ parts: asked }: Engine): string {
  return asked === 0 ? "by size" : many(asked, "part");
}

/** Returns the page headline: how many steps move to the engine, and how many stay. */
export function verdict(slices: readonly PlannedSlice[]): string {
  const moves = slices.filter((it) => it.engine).flatMap((it) => it.nodes).length;
  const all = slices.flatMap((it) => it.nodes).length;
  return `${moves} of ${many(all, "step")} ${moves === 1 ? "runs" : "run"} on the engine, in parallel parts`;
}

/** The values of the engine form. */
export interface Wanted {
  readonly name: string;
  readonly address: string;
  readonly staging: string;
  readonly parts: string;
}

/** Returns a validation error, or null. The node performs the final validation. */
export function fault({ name, address, staging, parts: asked }: Wanted): string | null {
  if (name !== "" && !/^[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name)) return `“${plain(name)}” is not a valid name. Use lowercase letters, digits and “-”.`;
  if (address !== "" && !/^(spark:\/\/[^\s:]+:\d+|yarn:client|k8s:\/\/\S+|local:\d+)/.test(address)) return `“${plain(address)}” is not a valid address. Use the form spark://master:7077.`;
  if (staging !== "" && !/^(\/|[a-z][a-z0-9+.-]*:\/\/\{)/.test(staging)) return `“${plain(staging)}” is not an absolute path or a bucket in the form SCHEME://{CONNECTION}/PATH.`;
  return asked === "" || /^\d{1,5}$/.test(asked) ? null : `“${plain(asked)}” is not a valid number of parts.`;
}

export function complete(it: Wanted): boolean {
  return it.name !== "" && it.address !== "" && it.staging !== "" && fault(it) === null;
}

/** Returns the equivalent command line. */
export function typed({ name, address, staging, parts: asked }: Wanted): readonly string[] {
  return ["runi", "engine", "add", name, address, "--staging", staging, ...(asked ? ["--parts", asked] : [])];
}

const WRITE = { needs: "node.write", herd: "*" };

export function adding({ name, ...where }: Wanted, then: () => string): Deed {
  return { ...WRITE, does: "Save", method: "PUT", path: `engines/${encodeURIComponent(name)}`, body: where, main: true, then };
}

/** Returns the remove action, which asks for confirmation because deployments may use the engine. */
export function removing({ name }: Engine, deployments: number, then: () => string): Deed {
  const ask = deployments === 0 ? "Remove this engine? Active runs will continue." : `Remove this engine? ${many(deployments, "deployment")} will no longer start runs.`;
  return { ...WRITE, does: "Remove", method: "DELETE", path: `engines/${encodeURIComponent(name)}`, ask, then };
}
