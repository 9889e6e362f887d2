import { herd } from "../herd";
import { me } from "../me";
import { plain } from "../text";

/** Returns the text that follows a name in a list of several herds. Environments give their pipelines the same names. */
export function inHerd(name: string): string {
  return herd() === null && (me.value?.herds.length ?? 0) > 1 ? ` in ${plain(name)}` : "";
}

export function InHerd({ of }: { of: { readonly herd: string } }) {
  const text = inHerd(of.herd);
  return text ? <span class="quiet in-herd">{text}</span> : null;
}
