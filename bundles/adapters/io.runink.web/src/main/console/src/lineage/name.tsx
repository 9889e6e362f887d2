import { useAnswer } from "../api";
import type { Schemas } from "../model";
import { file } from "../text";

/** Shows the end of a URI from lineage, which replaces the slashes in the paths of some files with dots. */
export function FileName({ of }: { of: string }) {
  const listed = useAnswer<Schemas["DatasetList"]>(of.startsWith("file:") ? null : "datasets").data?.datasets.find((it) => it.uri === of);
  return <>{file(listed?.address && !listed.table ? listed.address : of)}</>;
}
