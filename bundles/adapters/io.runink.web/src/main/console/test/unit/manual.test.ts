import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { anchor, CONTENTS, errorEntry, fileOf, resolve } from "../../src/manual/links";

const CHECKOUT = new URL("../../../../../../../../", import.meta.url);

it("links between pages stay in the console", () => {
  expect(resolve("docs/guides/sql.md", "../reference/cli.md#held-runs")).toBe("#/manual/reference/cli?section=held-runs");
  expect(resolve("docs/guides/sql.md", "#limits")).toBe("#/manual/guides/sql?section=limits");
  expect(resolve("docs/guides/sql.md", "../../SECURITY.md")).toBe("#/manual/security");
  expect(resolve("docs/guides/console.md", "../images/a.png")).toBe("./manual/docs/images/a.png");
});

it("scripts and files outside the manual are neither linked nor loaded", () => {
  expect(resolve("README.md", "javascript:alert(1)")).toBeNull();
  expect(resolve("README.md", "distribution/README.md")).toBeNull();
  expect(fileOf(["..", "..", "sign-in"])).toBeNull();
});

it("every error code links to its entry", () => {
  const entries = [...readFileSync(new URL("docs/errors.md", CHECKOUT), "utf8").matchAll(/\[(RNK-[^\]]+)\]\(([^)]+)\)/g)];
  expect(entries.length).toBeGreaterThan(100);
  for (const [, code = "", href = ""] of entries) expect(resolve("docs/errors.md", href)).toContain(errorEntry(code));
});

it("the table of contents lists every page", () => {
  const contents = readFileSync(new URL(CONTENTS, CHECKOUT), "utf8");
  const pages = readdirSync(new URL("docs", CHECKOUT), { recursive: true, encoding: "utf8" })
    .filter((it) => it.endsWith(".md") && !/^(adr\/|errors\/|README)/.test(it));
  expect(pages.length).toBeGreaterThan(50);
  expect(pages.filter((it) => !contents.includes(`(${it})`))).toEqual([]);
});

it("anchors omit punctuation", () => {
  expect(anchor("Dataset, file and `hook` triggers")).toBe("dataset-file-and-hook-triggers");
});
