import type { Dag } from "./model";

/** An item in each of two compared runs. */

export interface Both<T> {
  readonly name: string;
  readonly before: T | null;
  readonly now: T | null;
}

/** Pairs the items of two runs by name: those of the later run in order, then the removed ones. */
export function both<T>(before: readonly T[], now: readonly T[], name: (it: T) => string): Both<T>[] {
  const old = new Map(before.map((it) => [name(it), it]));
  const kept = now.map((it) => ({ name: name(it), before: old.get(name(it)) ?? null, now: it }));
  const known = new Set(kept.map((it) => it.name));
  return [...kept, ...[...old].filter(([key]) => !known.has(key)).map(([key, it]) => ({ name: key, before: it, now: null }))];
}

/** The plugin build that a run used: `name version sha256`. */
export interface Build {
  readonly name: string;
  readonly version: string;
  readonly sha256: string;
}

export function build(line: string): Build {
  const [name = "", version = "", sha256 = ""] = line.split(" ");
  return { name: name.replace(/^io\.runink\./, ""), version, sha256 };
}

/** Returns the plugins whose builds differ between two runs. */
export function builds(before: readonly string[], now: readonly string[]): Both<Build>[] {
  return both(before.map(build), now.map(build), (it) => it.name).filter((it) => it.before?.sha256 !== it.now?.sha256);
}

type Steps = Pick<Dag, "nodes" | "edges">;

export interface StepChanges {
  /** Steps that are new, or whose definition or inputs have changed. */
  readonly changed: ReadonlyMap<string, "changed" | "new">;
  readonly gone: readonly string[];
}

export function steps(before: Steps, now: Steps): StepChanges {
  const from = (dag: Steps) => {
    const all = new Map<string, string[]>();
    for (const it of dag.edges) all.set(it.to, [...(all.get(it.to) ?? []), `${it.from}\n${it.when}`]);
    return all;
  };
  const [oldFrom, nowFrom] = [from(before), from(now)];
  const all = both(before.nodes, now.nodes, (it) => it.name);
  const changed = new Map<string, "changed" | "new">();
  for (const { name, before: old, now: node } of all) {
    if (!node) continue;
    if (!old) changed.set(name, "new");
    else if (JSON.stringify([old, oldFrom.get(name)]) !== JSON.stringify([node, nowFrom.get(name)])) changed.set(name, "changed");
  }
  return { changed, gone: all.filter((it) => !it.now).map((it) => it.name) };
}

/** Returns the runs whose output file has not been overwritten by a later run. */
export function kept(files: readonly { readonly run: string; readonly uri: string }[]): string[] {
  const written = new Set<string>();
  return files.flatMap(({ run, uri }) => {
    if (written.has(uri)) return [];
    written.add(uri);
    return [run];
  });
}
