import type { FunctionComponent } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Problem } from "../api";
import { Trouble, Waiting } from "./say";

const GONE: Problem = { status: 0, detail: "This part of the console failed to load.", remedy: "Reload the page. The server version may have changed" };

/**
 * Loads a component on first use, to keep the initial bundle small.
 *
 * @param load imports the component
 */
export function later<P extends object>(load: () => Promise<FunctionComponent<P>>): FunctionComponent<P> {
  let loaded: FunctionComponent<P> | null = null;
  return function Later(props: P) {
    const [Part, show] = useState<FunctionComponent<P> | null>(() => loaded);
    const [gone, setGone] = useState(false);
    useEffect(() => {
      if (Part) return;
      load().then(
        (it) => {
          loaded = it;
          show(() => it);
        },
        () => setGone(true),
      );
    }, []);
    if (Part) return <Part {...props} />;
    return gone ? <Trouble problem={GONE} /> : <Waiting />;
  };
}
