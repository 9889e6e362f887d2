import { signal } from "@preact/signals";

/**
 * The URL fragment holds the whole view state: `#/runs/ID?step=read`. The server therefore serves a single page, and
 * the console works under any proxy path.
 */
export interface Address {
  readonly path: readonly string[];
  readonly query: URLSearchParams;
}

export const address = signal(read());

addEventListener("hashchange", () => {
  address.value = read();
});

function read(): Address {
  const [path = "", query = ""] = location.hash.replace(/^#\/?/, "").split(/\?(.*)/s);
  return { path: path.split("/").filter((it) => it !== "").map(decoded), query: new URLSearchParams(query) };
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

type Query = Readonly<Record<string, string | null | undefined>>;

/** Returns the URL of a view, preserving the selected herd. */
export function to(path: readonly string[], query: Query = {}): string {
  return written(path, new URLSearchParams(), { herd: address.value.query.get("herd"), ...query });
}

/** Returns the URL of the current view with changed parameters; null removes one. */
export function here(query: Query): string {
  return written(address.value.path, new URLSearchParams(address.value.query), query);
}

function written(path: readonly string[], all: URLSearchParams, changes: Query): string {
  for (const [key, value] of Object.entries(changes)) {
    if (value == null || value === "") all.delete(key);
    else all.set(key, value);
  }
  const query = all.toString();
  return `#/${path.map(encodeURIComponent).join("/")}${query && `?${query}`}`;
}

export function go(link: string): void {
  location.hash = link;
}

/** Returns whether a row is expanded, and a toggle. One row is expanded at a time, and the URL records it. */
export function opened(place: string): readonly [boolean, () => void] {
  const open = address.value.query.get("open") === place;
  return [open, () => settle({ open: open ? null : place })];
}

/** Changes the view's parameters without adding a history entry, for typed input. */
export function settle(query: Query): void {
  history.replaceState(null, "", here(query));
  address.value = read();
}
