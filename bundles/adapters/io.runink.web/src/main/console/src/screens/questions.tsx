import { to } from "../address";
import { herd } from "../herd";
import { me } from "../me";
import type { Schemas } from "../model";
import { refusal } from "../parts/deeds";
import { plain } from "../text";

const ALL = [
  ["", "All data"],
  ["person", "By person"],
  ["column", "By column"],
  ["contract", "By contract"],
  ["checks", "Masking and leaks"],
] as const;

/** Links to the compliance reports; each has its own URL. */
export function Questions({ at }: { at: (typeof ALL)[number][0] }) {
  return (
    <nav class="asks" aria-label="Compliance reports">
      {ALL.map(([path, name]) => <a key={path} href={to(path ? ["compliance", path] : ["compliance"])} aria-current={path === at ? "page" : undefined}>{name}</a>)}
    </nav>
  );
}

/** Returns why a query is denied in the selected herd or, if none is selected, in any herd that it covers. */
export function forbidden(does: string, needs: string): string | null {
  const chosen = herd();
  const herds = chosen === null ? (me.value?.herds ?? []) : [chosen];
  return herds.map((it) => refusal(does, needs, it)).find((it) => it !== null) ?? null;
}

export type PersonalColumn = Schemas["PersonalDataColumn"];

/** Shows the full URI after the name, on wide screens. */
export function Place({ of }: { of: string }) {
  return <span class="wide code quiet"> {plain(of)}</span>;
}
