import { useMemo } from "preact/hooks";
import { to } from "../address";
import { query, useAnswer, useAnswers, type Answer } from "../api";
import { herd } from "../herd";
import type { Dataset, Schemas } from "../model";
import { file, plain } from "../text";

export function useDatasets(): Answer<Schemas["DatasetList"]> {
  return useAnswer(query("datasets", { herd: herd() }));
}

export function graphLink(dataset: string, column?: string): string {
  return to(["graph"], { focus: dataset, column });
}

/** Finds a dataset by one of its URIs, the URI that a scenario declares, or its file name. */
export function findDataset(all: readonly Dataset[], name: string): Dataset | undefined {
  return all.find((it) => it.uri === name)
    ?? all.find((it) => [...it.writers, ...it.readers].some((use) => use.declared === name))
    ?? all.find((it) => hasUri(it, name))
    ?? all.find((it) => file(it.uri) === name);
}

/** Returns whether a URI is one of the spellings that the server lists for a dataset. */
export function hasUri(dataset: Dataset, uri: string): boolean {
  return dataset.uri === uri || dataset.address === uri || dataset.aliases.includes(uri);
}

/**
 * Finds the dataset of each name. The server resolves those that the list does not have, such as the URI of a
 * partition. A result is empty until it has responded.
 */
export function useFound(all: readonly Dataset[], names: readonly { readonly name: string; readonly herd: string | null }[]): Answer<Dataset>[] {
  const listed = useMemo(() => names.map((it) => findDataset(all, it.name)), [all, JSON.stringify(names)]);
  const paths = names.map((it) => query(`datasets/${encodeURIComponent(it.name)}`, { herd: it.herd }));
  const unlisted = [...new Set(paths.filter((_, i) => !listed[i]))];
  const answers = new Map(useAnswers<Dataset>(unlisted).map((it, i) => [unlisted[i], it]));
  return listed.map((data, i) => (data ? { data } : answers.get(paths[i]) ?? {}));
}

/** Finds the dataset that a parameter of the URL names; null if there is no name. */
export function useNamed(all: readonly Dataset[], name: string | null): Answer<Dataset> | null {
  return useFound(all, name ? [{ name, herd: herd() }] : [])[0] ?? null;
}

/** Omits the uses that pipelines have given up, and the datasets that have no other. */
export function inUse(all: readonly Dataset[]): Dataset[] {
  const used = all
    .map((it) => ({ ...it, writers: it.writers.filter((use) => !use.former), readers: it.readers.filter((use) => !use.former) }))
    .filter((it) => it.writers.length + it.readers.length > 0);
  const written = new Set(used.filter((it) => it.writers.length > 0).map((it) => it.uri));
  return used.map((it) => ({ ...it, includes: it.includes.filter((uri) => written.has(uri)) }));
}

/** Returns the URIs of the datasets from which one is directly built. */
export function upstream({ uri, herd, writers }: Dataset, all: readonly Dataset[]): string[] {
  const readBy = (pipeline: string) => all.filter((it) => it.herd === herd && it.readers.some((use) => use.pipeline === pipeline && !use.former)).map((it) => it.uri);
  return [...new Set(writers.flatMap((it) => it.inputs ?? readBy(it.pipeline)))].filter((it) => it !== uri);
}

/** Returns the URIs of the datasets that are directly built from one. */
export function downstream({ uri }: Dataset, all: readonly Dataset[]): string[] {
  const inEachHerd = all.filter((it) => it.uri === uri);
  return [...new Set(all.filter((it) => upstream(it, inEachHerd).includes(uri)).map((it) => it.uri))];
}

/** Returns the possible names of a dataset, shortest first. */
function suffixes({ uri, address, table }: Named): string[] {
  // Lineage replaces the slashes in some paths with dots.
  const location = table ? uri : address ?? uri;
  const paths = location.split("/").map((_, i, parts) => parts.slice(-i - 1).join("/"));
  return [...new Set([table ?? "", ...paths.slice(file(location).split("/").length - 1)])].filter((it) => it !== "");
}

type Named = Pick<Dataset, "uri"> & Partial<Pick<Dataset, "address" | "table">>;

/** Returns a function that names a dataset by its file or table, with as much of its location as makes it unique. */
export function shortNames(datasets: readonly Named[]): (uri: string) => string {
  const byUri = new Map(datasets.map((it) => [it.uri, suffixes(it)]));
  const uses = new Map<string, number>();
  for (const suffix of [...byUri.values()].flat()) uses.set(suffix, (uses.get(suffix) ?? 0) + 1);
  return (uri) => plain((byUri.get(uri) ?? suffixes({ uri })).find((it) => (uses.get(it) ?? 0) <= 1) ?? uri);
}
