import { problem, type Problem } from "../api";
import type { Schemas } from "../model";
import { append, EMPTY, type Retained } from "./lines";

export type Page = Schemas["RunOutputPage"];

/** The output of a run, as far as it has been read. */
export interface Followed extends Retained {
  /** Whether stored lines remain to be read. */
  readonly loading: boolean;
  readonly unreachable: readonly string[];
  readonly problem: Problem | null;
}

export const INITIAL: Followed = { ...EMPTY, loading: true, unreachable: [], problem: null };

const PREVIEW_LINES = 200;
const POLL_MILLIS = 1_000;
const RETRY_MILLIS = 3_000;
/** A program may print faster than the browser reads, so the lines appear after this many pages at the latest. */
const PAGES_PER_UPDATE = 50;

/**
 * Shows the last lines of a step at once, then reads the lines of all steps, and polls until the run has finished.
 * After a temporary error it resumes at the same position.
 */
export async function follow(
  read: (parameters: Record<string, string | number>) => Promise<Page>, step: string, show: (output: Followed) => void, signal: AbortSignal,
): Promise<void> {
  let shown = INITIAL;
  let all = EMPTY;
  let after: string | null = null;
  const update = (changes: Partial<Followed>) => signal.aborted || show((shown = { ...shown, problem: null, ...changes }));
  const pause = (millis: number) => new Promise((next) => setTimeout(next, millis));
  for (let pages = 1; !signal.aborted; pages++) {
    try {
      if (after === null) update(append(EMPTY, (await read({ step, tail: PREVIEW_LINES })).lines));
      const page: Page = await read({ after: after ?? "" });
      all = append(all, page.lines);
      after = page.next;
      if (!page.more || pages % PAGES_PER_UPDATE === 0) update({ ...all, loading: page.more, unreachable: page.unreachable });
      if (page.more) continue;
      if (page.finished && page.unreachable.length === 0) return;
      await pause(page.finished ? RETRY_MILLIS : POLL_MILLIS);
    } catch (error) {
      const failure = problem(error);
      update({ problem: failure });
      if (failure.status >= 400 && failure.status < 500 && failure.status !== 429) return;
      await pause(RETRY_MILLIS);
    }
  }
}
