import type { Dag, Node } from "./model";

export interface Line {
  /** The line number in the file. */
  readonly nr: number;
  readonly text: string;
  /** The step, source or sink that the line declares. */
  readonly node: Node | null;
}

const TITLE = /^\s*Scenario:\s*(.*?)\s*$/;

/** Returns the lines of one scenario, omitting the others in its file. */
export function lines({ source, scenario, nodes }: Pick<Dag, "source" | "scenario" | "nodes">): Line[] {
  const all = (source?.text ?? "").replace(/\n+$/, "").split(/\r?\n/);
  const titles = all.flatMap((it, i) => (TITLE.test(it) ? [i] : []));
  const title = titles.find((it) => TITLE.exec(all[it] ?? "")?.[1] === scenario);
  if (title === undefined) return [];
  const next = titles.find((it) => it > title);
  const from = titles[0] === title ? 0 : above(all, title);
  const shown = all.slice(from, next === undefined ? all.length : above(all, next));
  while (shown.at(-1)?.trim() === "") shown.pop();
  const stated = places(shown, nodes);
  return shown.map((text, i) => ({ nr: from + i + 1, text, node: stated.get(i) ?? null }));
}

/** Returns the first line of a scenario's tags, which precede its title and follow a blank line. */
function above(all: readonly string[], title: number): number {
  let first = title;
  while (first > 0 && all[first - 1]?.trim() !== "") first--;
  return first;
}

/** Finds the line that declares each node, by URI or name. The most reliable match is tried first. */
function places(all: readonly string[], nodes: readonly Node[]): ReadonlyMap<number, Node> {
  const found = new Map<number, Node>();
  const sure = (it: Node) => (it.uri ? [`"${it.uri}"`, it.uri] : [`name="${it.name}"`, `name: ${it.name}`, `@step("${it.name}"`, `- ${it.name}`]);
  for (const node of nodes) {
    const signs = sure(node);
    const line = signs.map((sign) => all.findIndex((text, i) => !found.has(i) && !text.trimStart().startsWith("#") && text.includes(sign))).find((it) => it >= 0);
    if (line !== undefined) found.set(line, node);
  }
  return found;
}
