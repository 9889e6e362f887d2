import { useState } from "preact/hooks";
import { call, problem, type Problem } from "../api";

export async function post<T>(path: string, body: unknown): Promise<T> {
  // To prevent cross-site requests, the server requires this type of every POST, even for a file.
  const typed = body instanceof Blob ? new Blob([body], { type: "application/json" }) : body;
  return (await (await call("POST", path, typed)).json()) as T;
}

/** Tracks an action of one or more requests, and ignores further ones while it runs. */
export function useAction(): { busy: boolean; error: Problem | null; run: (action: () => Promise<void>) => void } {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<Problem | null>(null);
  const run = (action: () => Promise<void>) => {
    if (busy) return;
    setBusy(true);
    setError(null);
    void action().catch((it: unknown) => setError(problem(it))).finally(() => setBusy(false));
  };
  return { busy, error, run };
}
