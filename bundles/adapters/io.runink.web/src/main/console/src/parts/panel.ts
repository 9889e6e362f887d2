import { signal } from "@preact/signals";

/** The open overlay: search, the keyboard shortcuts, or none. */
export const panel = signal<"" | "find" | "keys">("");
