import { useMemo } from "preact/hooks";
import { useAnswer } from "../api";
import type { Schemas } from "../model";
import { shortNames } from "./datasets";

interface SearchResult {
  readonly name: string;
  readonly kind: string;
  readonly path: readonly string[];
  readonly query: Readonly<Record<string, string>>;
}

/** Returns the datasets, contracts and columns that the search panel offers. A column opens its lineage. */
export function useCatalogResults(): SearchResult[] {
  const datasets = useAnswer<Schemas["DatasetList"]>("datasets").data?.datasets;
  const contracts = useAnswer<Schemas["ContractList"]>("contracts").data?.contracts;
  return useMemo(() => {
    const all = datasets ?? [];
    const shortName = shortNames(all);
    return [
      ...all.map(({ uri, herd }) => ({ name: shortName(uri), kind: `dataset in ${herd}`, path: ["datasets"], query: { at: uri, herd } })),
      ...(contracts ?? []).map(({ id, herd }) => ({ name: id, kind: `contract in ${herd}`, path: ["contracts", id], query: { herd } })),
      ...all.flatMap(({ uri, herd, columns }) => {
        const kind = `column of ${shortName(uri)}`;
        return columns.map(({ name }) => ({ name, kind, path: ["graph"], query: { focus: uri, column: name, herd } }));
      }),
    ];
  }, [datasets, contracts]);
}
