/** Formats numbers, sizes, durations and untrusted text. */

const NARROW = "\u202f";

/** Groups digits in threes, as in 1 000 000. Returns "–" if there is no count. */
export function count(value: number | null | undefined): string {
  return value == null ? "–" : String(value).replace(/\B(?=(\d{3})+(?!\d))/g, NARROW);
}

/** Formats a difference with its sign, as in +12, −3 or 0. */
export function signed(value: number, write: (value: number) => string = count): string {
  return `${value > 0 ? "+" : value < 0 ? "\u2212" : ""}${write(Math.abs(value))}`;
}

/** Formats a count with its noun: 1 run, 2 runs. */
export function many(value: number, one: string): string {
  return `${count(value)} ${one}${value === 1 ? "" : "s"}`;
}

export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1).replace(/\.$/, "");
}

export function rows(value: number): string {
  return many(value, "row");
}

const UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];

export function bytes(value: number): string {
  let unit = 0;
  while (Math.round(value) >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${unit === 0 || value >= 100 ? value.toFixed(0) : value.toFixed(1).replace(/\.0$/, "")} ${UNITS[unit] ?? ""}`;
}

export function duration(millis: number): string {
  if (Math.round(millis) < 1000) return `${millis.toFixed(0)} ms`;
  const seconds = Math.round(millis / 1000);
  if (seconds < 120) return `${(millis / 1000).toFixed(1)} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 120) return `${minutes} min ${String(seconds % 60).padStart(2, "0")} s`;
  if (minutes < 2880) return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
  return `${Math.floor(minutes / 1440)} days`;
}

export function percent(part: number, whole: number): string {
  const share = whole === 0 ? 0 : (100 * part) / whole;
  if (share > 0 && share < 0.1) return `under 0.1${NARROW}%`;
  if (share < 100 && share > 99.9) return `over 99.9${NARROW}%`;
  return `${share >= 10 || share === 0 ? share.toFixed(0) : share.toFixed(1)}${NARROW}%`;
}

/** Makes control characters and bidirectional formatting characters in untrusted text visible. */
export function plain(text: string): string {
  return text.replace(HIDDEN, (it) => {
    const code = it.charCodeAt(0);
    return code < 0x20 ? String.fromCharCode(0x2400 + code) : `⟨${code.toString(16).toUpperCase().padStart(4, "0")}⟩`;
  });
}

const HIDDEN = new RegExp("[\\u0000-\\u001f\\u007f-\\u009f\\u00ad\\u061c\\u180e\\u200b\\u200e\\u200f\\u2028-\\u202e\\u2060-\\u206f\\ufeff]", "g");

/** Formats a row value as it appears in its file. */
export function cell(value: unknown): string {
  return plain(typeof value === "string" ? value : JSON.stringify(value));
}

/** Quotes one argument for a shell. */
export function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** Abbreviates a digest or ID, retaining enough to distinguish it. */
export function brief(id: string): string {
  return id.startsWith("sha256:") ? `${id.slice(0, 11)}…${id.slice(-4)}` : (id.split("-").at(-1) ?? id);
}

/** Returns the file name at the end of a URI. */
export function file(uri: string): string {
  const path = uri.replace(/[?#].*$/, "").replace(/\/+$/, "");
  const segments = path.replace(/^[a-z0-9+.-]+:\/\/+/, "").split("/");
  // Patterns such as *.csv look alike, so include their base directory.
  const pattern = segments.findIndex((it) => /[*{]/.test(it));
  return plain(segments.slice(pattern < 0 ? -1 : Math.max(0, pattern - 1)).join("/") || uri);
}
