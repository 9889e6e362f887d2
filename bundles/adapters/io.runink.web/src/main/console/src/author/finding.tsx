import type { ComponentChildren } from "preact";
import { ErrorCode } from "../parts/say";
import { capital, plain } from "../text";

const TONES: Readonly<Record<string, string>> = { error: "is-wrong", warning: "is-waits" };

interface Props {
  readonly severity: string;
  readonly of: { readonly code: string; readonly message: string; readonly remedy: string };
  readonly children?: ComponentChildren;
}

/** A problem of a check, preview or plan, followed by its controls. */
export function Finding({ severity, of, children }: Props) {
  return (
    <li class="draft-finding">
      <p>
        <b class={TONES[severity]}>{capital(severity)}:</b> {plain(of.message)}; {plain(of.remedy)}. <ErrorCode code={of.code} />
      </p>
      {children}
    </li>
  );
}
