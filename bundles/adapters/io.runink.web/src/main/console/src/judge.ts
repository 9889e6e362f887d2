import type { Groups, Notice, Run } from "./model";

/** Pure functions that interpret the API's run documents for display. */

export type Shape = "completed" | "working" | "waiting" | "held" | "late" | "failed" | "rejected" | "cancelled" | "fine";

/** A display state: its icon, its label, and whether it needs attention. */
export interface State {
  readonly shape: Shape;
  readonly word: string;
  readonly tone: "" | "ok" | "running" | "wrong" | "waits";
}

const STATES: Readonly<Record<string, State>> = {
  completed: { shape: "completed", word: "Completed", tone: "ok" },
  held: { shape: "held", word: "Held", tone: "waits" },
  failed: { shape: "failed", word: "Failed", tone: "wrong" },
  cancelled: { shape: "cancelled", word: "Cancelled", tone: "" },
  pending: { shape: "waiting", word: "Pending", tone: "" },
};

export function state(status: string): State {
  return STATES[status] ?? { shape: "working", word: "Running", tone: "running" };
}

export function ended(status: string): boolean {
  return status === "completed" || status === "failed" || status === "cancelled";
}

/** A scenario of a herd with its recent runs, newest first. It has none if it was only recorded or deployed. */
export interface Pipeline {
  readonly herd: string;
  readonly name: string;
  readonly dag: string;
  readonly runs: readonly Run[];
}

/** Caches the grouping, because several components group the same runs. */
const grouped = new WeakMap<readonly Run[], readonly Pipeline[]>();

export function pipelines(runs: readonly Run[]): readonly Pipeline[] {
  const known = grouped.get(runs) ?? group(runs);
  grouped.set(runs, known);
  return known;
}

function group(runs: readonly Run[]): Pipeline[] {
  const groups = new Map<string, Run[]>();
  for (const run of runs) {
    // Herd names contain no line breaks.
    const key = `${run.herd}\n${run.scenario}`;
    const known = groups.get(key);
    if (known) known.push(run);
    else groups.set(key, [run]);
  }
  return [...groups.values()].flatMap((all) => {
    const latest = all[0];
    return latest ? [{ herd: latest.herd, name: latest.scenario, dag: latest.dag, runs: all }] : [];
  });
}

/** Replaces each pipeline's runs with those from a list, if the list has a longer history. */
export function withRuns(all: readonly Pipeline[], runs: readonly Run[]): Pipeline[] {
  const listed = new Map(pipelines(runs).map((it) => [`${it.herd}\n${it.name}`, it.runs]));
  return all.map((it) => {
    const more = listed.get(`${it.herd}\n${it.name}`) ?? [];
    return more.length >= it.runs.length ? { ...it, runs: more } : it;
  });
}

/** The number of earlier runs in a baseline. */
const USUAL = 14;

/** Returns the median of the quarantined rows of earlier completed runs; null if there are none. */
export function usual(runs: readonly Run[], run: Run): number | null {
  const earlier: number[] = [];
  for (let i = runs.findIndex((it) => it.run === run.run) + 1; i < runs.length && earlier.length < USUAL; i++) {
    const it = runs[i];
    if (it?.status === "completed" && it.rows && it.purpose !== "replay") earlier.push(it.rows.quarantined);
  }
  return earlier.sort((a, b) => a - b)[Math.floor(earlier.length / 2)] ?? null;
}

/** Returns the median duration of a pipeline's latest completed runs. */
export function usualMillis(runs: readonly Run[], of: { readonly herd: string; readonly scenario: string }): number | null {
  const times: number[] = [];
  for (const run of runs) {
    if (times.length === USUAL) break;
    if (run.scenario === of.scenario && run.herd === of.herd && run.status === "completed" && run.millis !== null) times.push(run.millis);
  }
  return times.sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? null;
}

/** Returns whether a run rejected more than twice the median. Without earlier runs, any row counts. */
export function rejectsMore(runs: readonly Run[], run: Run): boolean {
  const rejected = run.status === "completed" ? (run.rows?.quarantined ?? 0) : 0;
  return rejected > 2 * (usual(runs, run) ?? 0);
}

export interface Need {
  readonly pipeline: Pipeline | null;
  readonly run: Run | null;
  readonly notice: Notice | null;
  readonly state: State;
}

const LATE: State = { shape: "late", word: "Late", tone: "waits" };
const ROWS: State = { shape: "rejected", word: "Rejected rows", tone: "wrong" };
const APPROVAL: State = { shape: "waiting", word: "Approval", tone: "waits" };
const ORDER: readonly Shape[] = ["held", "waiting", "rejected", "failed", "late"];

/** Returns the number of open rejected rows by run. Rows that are no longer stored count as open. */
export function waiting({ groups, gone }: Groups): ReadonlyMap<string, number> {
  return new Map([...groups.map((it) => [it.name, it.open] as const), ...gone.map((it) => [it.run, it.rows] as const)]);
}

/** Returns the run, or a replay of it, that has open rows; null if all are resolved. */
function unsettled(runs: readonly Run[], run: Run, open: ReadonlyMap<string, number>): Run | null {
  if ((open.get(run.run) ?? run.rows?.quarantined ?? 0) > 0) return run;
  for (const it of runs) {
    const found = it.purpose === "replay" && it.parent === run.run ? unsettled(runs, it, open) : null;
    if (found) return found;
  }
  return null;
}

/** Returns whether an alert reports the rejected rows of a single run, and all of them are resolved. */
function settled(all: readonly Pipeline[], notice: Notice, open: ReadonlyMap<string, number>): boolean {
  if (notice.kind !== "rejected" || notice.count > 1) return false;
  return all.some(({ runs }) => runs.some((it) => it.run === notice.run && unsettled(runs, it, open) === null));
}

/**
 * Lists what needs attention: held runs and approvals first, then errors, then late data.
 *
 * @param open the open rejected rows by run; for other runs, all rejected rows count as open
 * @param approvals the IDs of the runs that wait for approval
 */
export function needs(all: readonly Pipeline[], notices: readonly Notice[], open: ReadonlyMap<string, number> = new Map(), approvals: readonly string[] = []): Need[] {
  const found: Need[] = [];
  for (const pipeline of all) {
    for (const run of pipeline.runs) {
      if (run.status === "held") found.push({ pipeline, run, notice: null, state: state("held") });
      if (run.status === "pending" && approvals.includes(run.run)) found.push({ pipeline, run, notice: null, state: APPROVAL });
    }
    // Ignore replays, which cover only the repaired rows.
    const last = pipeline.runs.find((it) => ended(it.status) && it.status !== "cancelled" && it.purpose !== "replay");
    if (last?.status === "failed") found.push({ pipeline, run: last, notice: null, state: state("failed") });
    const wrong = last?.status === "completed" ? unsettled(pipeline.runs, last, open) : null;
    if (last && wrong) found.push({ pipeline, run: wrong, notice: null, state: rejectsMore(pipeline.runs, last) ? ROWS : { ...ROWS, tone: "waits" } });
  }
  const kinds: Readonly<Record<string, State>> = { late: LATE, rejected: ROWS, held: state("held"), approval: APPROVAL, drift: { ...APPROVAL, word: "Schema drift" } };
  const told = new Set(found.map((it) => it.run?.run));
  for (const notice of notices) {
    if (notice.acknowledged || ["recovered", "outdated", "incomplete"].includes(notice.kind)) continue;
    if (notice.kind !== "drift" && (told.has(notice.run) || settled(all, notice, open))) continue;
    const shown = kinds[notice.kind] ?? state("failed");
    found.push({ pipeline: null, run: null, notice, state: shown });
  }
  return found.sort((a, b) => ORDER.indexOf(a.state.shape) - ORDER.indexOf(b.state.shape));
}

/** Returns the runs that started since a time. API timestamps are in UTC, so they compare as strings. */
export function since(runs: readonly Run[], at: number): readonly Run[] {
  const first = new Date(at).toISOString();
  return runs.filter((it) => it.started >= first);
}

/** Runs by hour over the last day, oldest first. */
export function hours(runs: readonly Run[], now: number): { from: number; all: number; failed: number }[] {
  const HOUR = 3_600_000;
  const first = Math.floor(now / HOUR) * HOUR - 23 * HOUR;
  const day = Array.from({ length: 24 }, (_, i) => ({ from: first + i * HOUR, all: 0, failed: 0 }));
  for (const run of since(runs, first)) {
    const hour = day[Math.floor((Date.parse(run.started) - first) / HOUR)];
    if (!hour) continue;
    hour.all++;
    if (run.status === "failed") hour.failed++;
  }
  return day;
}
