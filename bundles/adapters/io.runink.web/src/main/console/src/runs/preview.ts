import { useEffect, useState } from "preact/hooks";
import { call, problem, type Answer } from "../api";
import type { Deployment, Schemas } from "../model";

/** A deployment, or a pipeline without one. */
export type RunTarget = Deployment | { readonly herd: string; readonly name: string; readonly dag: string };

/** Returns the body that previews and starts a run, and the route of each. */
export function runRequest(target: RunTarget, partition: string, set: readonly string[]) {
  const body = { herd: target.herd, partition, set };
  if (!("schedule" in target)) return { start: "runs", preview: "runs/preview", body: { ...body, dag: target.dag } };
  const path = `deployments/${encodeURIComponent(target.name)}`;
  return { start: `${path}/run`, preview: `${path}/preview`, body };
}

const TYPING_PAUSE = 200;

/** Resolves a run on the server. The last response remains available, but is not `current`, while the next one loads. */
export function usePreview(target: RunTarget, partition: string, set: readonly string[]) {
  const { preview, body } = runRequest(target, partition, set);
  const key = JSON.stringify([preview, body, "revision" in target && target.revision]);
  const [result, setResult] = useState<Answer<Schemas["RunPreview"]> & { key?: string }>({});
  useEffect(() => {
    let current = true;
    const load = async () => {
      try {
        const data = (await (await call("POST", preview, body)).json()) as Schemas["RunPreview"];
        if (current) setResult({ key, data });
      } catch (error) {
        if (current) setResult((old) => ({ ...old, key, problem: problem(error) }));
      }
    };
    const timer = setTimeout(() => void load(), result.key ? TYPING_PAUSE : 0);
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [key]);
  return { ...result, current: result.key === key };
}

export function describe({ code, message, remedy }: Schemas["ProblemDetail"]): string {
  return `${code} ${message}; ${remedy}`;
}
