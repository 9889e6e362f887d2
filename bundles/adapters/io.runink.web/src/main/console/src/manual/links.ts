import { to } from "../address";

/** Maps between the manual's files, named as in the repository, and the console's URLs. */

export const CONTENTS = "docs/README.md";
const SECURITY = "SECURITY.md";

/** Returns the file of a page, such as `docs/guides/sql.md` for `guides/sql`; null for an invalid name. */
export function fileOf(page: readonly string[]): string | null {
  if (!page.every((it) => /^[\w-]+$/.test(it))) return null;
  if (page.length === 0) return CONTENTS;
  return page.join() === "security" ? SECURITY : `docs/${page.join("/")}.md`;
}

/** Returns the URL for a link or image in a file; null if its target is in the repository but not in the manual. */
export function resolve(file: string, href: string): string | null {
  const url = new URL(href, `file:///${file}`);
  if (url.protocol !== "file:") return url.protocol === "https:" ? href : null;
  const target = url.pathname.slice(1);
  const section = decodeURIComponent(url.hash.slice(1));
  if (target === SECURITY) return to(["manual", "security"], { section });
  if (/^docs\/.+\.png$/.test(target)) return `./manual/${target}`;
  const page = /^docs\/(.+)\.md$/.exec(target)?.[1];
  return page === undefined ? null : to(["manual", ...page.split("/")], { section });
}

/** Returns a heading's anchor as GitHub forms it, because the manual's links are written for GitHub. */
export function anchor(heading: string): string {
  return heading.toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, "").replaceAll(" ", "-");
}

/** Returns the URL of an error's entry, which is on the page of its area. */
export function errorEntry(code: string): string {
  return to(["manual", "errors", code.split("-")[1]?.toLowerCase() ?? ""], { section: code.toLowerCase() });
}
