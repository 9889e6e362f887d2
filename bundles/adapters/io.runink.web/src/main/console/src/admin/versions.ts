import type { Plugin } from "../model";

type Build = Pick<Plugin, "name" | "version">;

/** Compares OSGi versions: three numbers, and then a qualifier as text. */
function newer(one: string, other: string): boolean {
  const [a, b] = [one.split("."), other.split(".")];
  const difference = [0, 1, 2].map((i) => Number(a[i] ?? 0) - Number(b[i] ?? 0)).find((it) => it !== 0);
  return difference === undefined ? (a[3] ?? "") > (b[3] ?? "") : difference > 0;
}

/** Returns the update for a build, from a list with the newest first. It is never a downgrade. */
export function updateFor<T extends Build>(installed: Build, available: readonly T[]): T | undefined {
  return available.find((it) => it.name === installed.name && newer(it.version, installed.version));
}
