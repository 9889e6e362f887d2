import { to } from "../address";
import { query, useAnswer, type Answer } from "../api";
import { herd } from "../herd";
import type { Dataset, Schemas } from "../model";
import { file, plain } from "../text";

export function useDatasets(): Answer<Schemas["DatasetList"]> {
  return useAnswer(query("datasets", { herd: herd() }));
}

export function graphLink(dataset: string, column?: string): string {
  return to(["graph"], { focus: dataset, column });
}

/** Finds a dataset by its URI, the URI that a scenario declares, its file name, or the URI of a partition. */
export function findDataset(all: readonly Dataset[], name: string | null): Dataset | undefined {
  if (name === null) return undefined;
  return all.find((it) => it.uri === name)
    ?? all.find((it) => [...it.writers, ...it.readers].some((use) => use.declared === name))
    ?? all.find((it) => hasUri(it, name))
    ?? all.find((it) => file(it.uri) === name)
    ?? all.find((it) => it.uri.includes("*") && matches(it.uri, name));
}

/** Returns whether a URI is one of the spellings that the server lists for a dataset. */
export function hasUri(dataset: Dataset, uri: string): boolean {
  return [dataset.uri, ...dataset.aliases].map(tableName).includes(tableName(uri));
}

/** Lineage has a dot after the database, where a table's URI has a slash. */
function tableName(uri: string): string {
  return uri.replace(/^(?!s3:|gs:|az:|delta:)(\w+:\/\/[^/]+\/[^/]+)\//, "$1.");
}

/** Returns the URIs of the datasets from which one is directly built. */
export function upstream({ uri, herd, writers }: Dataset, all: readonly Dataset[]): string[] {
  const readBy = (pipeline: string) => all.filter((it) => it.herd === herd && it.readers.some((use) => use.pipeline === pipeline)).map((it) => it.uri);
  return [...new Set(writers.flatMap((it) => it.inputs ?? readBy(it.pipeline)))].filter((it) => it !== uri);
}

/** Returns the URIs of the datasets that are directly built from one. */
export function downstream({ uri }: Dataset, all: readonly Dataset[]): string[] {
  const inEachHerd = all.filter((it) => it.uri === uri);
  return [...new Set(all.filter((it) => upstream(it, inEachHerd).includes(uri)).map((it) => it.uri))];
}

function matches(pattern: string, uri: string): boolean {
  return new RegExp(`^${pattern.replace(/[.+?^${}()|[\]\\]/g, "\\$&").replace(/\*+/g, "[^/]*")}$`).test(uri);
}

/** Returns the possible names of a dataset, shortest first. A table may omit its database. */
function suffixes(uri: string): string[] {
  const table = /^(?!file:|s3:|gs:|az:|delta:|kafka:).*\/[^./]+\.([^./]+\.[^./]+)$/.exec(uri)?.slice(1) ?? [];
  const paths = uri.split("/").map((_, i, parts) => parts.slice(-i - 1).join("/"));
  return [...table, ...paths.slice(file(uri).split("/").length - 1)];
}

/** Returns a function that names a dataset by its file or table, with as much of its location as makes it unique. */
export function shortNames(uris: readonly string[]): (uri: string) => string {
  const uses = new Map<string, number>();
  for (const suffix of [...new Set(uris)].flatMap(suffixes)) uses.set(suffix, (uses.get(suffix) ?? 0) + 1);
  return (uri) => plain(suffixes(uri).find((it) => it !== "" && (uses.get(it) ?? 0) <= 1) ?? uri);
}
