import type { ComponentChildren } from "preact";
import { useErrorBoundary } from "preact/hooks";
import { Trouble } from "./say";

const FAILED = { status: 0, detail: "This content cannot be displayed because of an error in the console.", remedy: "The rest of the console still works. If a reload does not help, report the error from the browser's console" };

/** Replaces a screen or a section that throws. Otherwise its stale buttons stay active and nothing else renders. */
export function Boundary({ children }: { children: ComponentChildren }) {
  const [error] = useErrorBoundary((thrown) => console.error(thrown)) as [unknown, unknown];
  return error ? <Trouble problem={FAILED} /> : <>{children}</>;
}
