import { signal } from "@preact/signals";
import { address, settle } from "./address";
import { edited, edits, type Edits } from "./repair";

/**
 * Corrections that the user typed for a run's rejected rows. Like other view state, they are in the URL and survive a
 * reload or a link. URLs are stored and visible to others, so values of personal columns are stored only in this tab.
 */
const personal = signal(0);

function place(run: string): string {
  return `mended ${run}`;
}

export function mended(run: string): Edits {
  const own = personal.value >= 0 ? edits(sessionStorage.getItem(place(run))) : {};
  const said = edits(address.value.query.get("mend"));
  return Object.fromEntries([...Object.keys(said), ...Object.keys(own)].map((row) => [row, { ...said[row], ...own[row] }]));
}

/** Stores a typed value; an empty value leaves the column unchanged. */
export function mend(run: string, row: number, column: string, value: string, own: boolean, more: Readonly<Record<string, string | null>>): void {
  const next = (all: Edits) => JSON.stringify(edited(all, row, column, value === "" ? null : value));
  if (own) {
    sessionStorage.setItem(place(run), next(edits(sessionStorage.getItem(place(run)))));
    personal.value++;
  }
  const said = own ? address.value.query.get("mend") : next(edits(address.value.query.get("mend")));
  settle({ ...more, mend: said === "{}" ? null : said });
}

/** Deletes the corrections after they have been applied. */
export function forget(run: string): void {
  sessionStorage.removeItem(place(run));
  personal.value++;
  settle({ mend: null });
}
