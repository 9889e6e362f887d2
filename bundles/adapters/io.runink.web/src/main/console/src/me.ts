import { signal } from "@preact/signals";
import type { Me } from "./model";

/** The current user. This only determines which buttons are offered; the server authorizes each action. */
export const me = signal<Me | null>(null);
