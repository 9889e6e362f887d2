import { useRef, useState } from "preact/hooks";
import { call, problem, refresh, type Problem } from "../api";

/** The state of a query that runs only on demand, because it starts processes. */
export interface Asked<T> {
  readonly data: T | null;
  readonly trouble: Problem | null;
  readonly working: boolean;
  readonly ask: (path: string, body: unknown) => Promise<void>;
  /** Clears the result when it no longer matches the input. */
  readonly forget: () => void;
}

/**
 * Queries with POST, so that the input does not appear in a URL.
 *
 * @param changes whether the request changes data that other components display
 */
export function useAsked<T>(changes = false): Asked<T> {
  const [data, setData] = useState<T | null>(null);
  const [trouble, setTrouble] = useState<Problem | null>(null);
  const [working, setWorking] = useState(false);
  // Identifies the current request: a late response to an earlier one may be about another person.
  const current = useRef(0);
  const forget = () => {
    current.current++;
    setData(null);
    setTrouble(null);
  };
  const ask = async (path: string, body: unknown) => {
    if (working) return;
    setWorking(true);
    forget();
    const question = current.current;
    try {
      const answer = (await (await call("POST", path, body)).json()) as T;
      if (question === current.current) setData(answer);
      if (changes) refresh();
    } catch (error) {
      if (question === current.current) setTrouble(problem(error));
    }
    setWorking(false);
  };
  return { data, trouble, working, ask, forget };
}
