import { download } from "../download";
import type { Schemas } from "../model";

export type Signed = Pick<Schemas["ProcessingReport"], "evidence">;

/** Downloads the signed report as a file for `runi compliance verify`. */
export function Evidence({ of, name }: { of: Signed | null | undefined; name: string }) {
  if (!of) return null;
  const save = () => download(`${name}.json`, `${JSON.stringify(of.evidence, null, 2)}\n`, "application/json");
  return <button type="button" class="link" onClick={save}>Signed evidence</button>;
}
