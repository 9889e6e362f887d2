import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";

const BUILT = new URL("../../../resources/io/runink/web/console/", import.meta.url);

function size(names: Iterable<string>): number {
  return [...names].reduce((sum, name) => sum + gzipSync(readFileSync(new URL(name, BUILT))).length, 0);
}

/** Returns a built file's static dependencies, excluding lazily loaded chunks. */
function loaded(name: string, all = new Set<string>()): Set<string> {
  if (all.has(name)) return all;
  all.add(name);
  const text = readFileSync(new URL(name, BUILT), "utf8");
  const named = name.endsWith(".html") ? text.matchAll(/(?:src|href)="\.\/([^"]+)"/g) : name.endsWith(".js") ? text.matchAll(/(?:import|from)\s*["'`](\.\/[\w-]+\.js)["'`]/g) : [];
  for (const [, path = ""] of named) loaded(new URL(path, new URL(name, "a:/")).pathname.slice(1), all);
  return all;
}

it("the first view loads at most 60 KiB", () => {
  const first = loaded("index.html");
  expect(first.size).toBeGreaterThan(3);
  expect(size(first)).toBeLessThanOrEqual(60 * 1024);
});

it("all screens together are at most 300 KiB", () => {
  const files = readdirSync(BUILT, { recursive: true, withFileTypes: true }).filter((it) => it.isFile());
  expect(size(files.map((it) => `${it.parentPath}/${it.name}`))).toBeLessThanOrEqual(300 * 1024);
});
