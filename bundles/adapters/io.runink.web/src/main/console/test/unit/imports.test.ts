import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import ts from "typescript";
import { expect, it } from "vitest";

const SOURCES = new URL("../../src/", import.meta.url);

/** Returns the modules that each module imports, including type-only and dynamic imports. */
function imports(): Map<string, string[]> {
  const name = (file: string) => file.replace(/(\/index)?(\.d)?\.tsx?$/, "");
  const files = readdirSync(SOURCES, { recursive: true, encoding: "utf8" }).filter((file) => /\.tsx?$/.test(file));
  return new Map(files.map((file) => {
    const named = ts.preProcessFile(readFileSync(new URL(file, SOURCES), "utf8")).importedFiles.map((one) => one.fileName);
    return [name(file), named.filter((path) => path.startsWith(".")).map((path) => posix.join(posix.dirname(file), path))];
  }));
}

/** Returns the modules that are part of a cycle, or that depend on one. */
function cyclic(graph: Map<string, string[]>): string[] {
  for (let size = -1; size !== graph.size; ) {
    size = graph.size;
    for (const [module, used] of graph) if (!used.some((other) => graph.has(other))) graph.delete(module);
  }
  return [...graph.keys()];
}

it("detects a cycle", () => {
  expect(cyclic(new Map([["a", ["b", "c"]], ["b", ["a"]], ["c", []]]))).toEqual(["a", "b"]);
});

it("no modules import each other in a cycle", () => {
  const graph = imports();
  expect(graph.get("herd")).toContain("api");
  expect(cyclic(graph)).toEqual([]);
});
