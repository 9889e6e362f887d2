import type { Report, StepReport } from "../model";
import { spans, ticks, type Spans, type Tick } from "../spans";
import { duration } from "../text";

/** The time axis of a run, with the waits that all steps share and the work of each. */
export interface Timeline {
  readonly spans: Spans;
  /** The start of the axis. A run that waited for hours is drawn from its launch. */
  readonly from: number;
  readonly all: number;
  readonly ticks: readonly Tick[];
}

export function timeline(report: Report): Timeline {
  const said = spans(report);
  // A run that published nothing has no commit phase, even if its final stages took time.
  const found = report.status === "completed" ? said : { ...said, commits: 0 };
  const rest = found.launches + found.works + found.commits;
  const from = found.waits > rest ? found.waits : 0;
  const all = Math.max(1, found.waits - from + rest);
  return { spans: found, from, all, ticks: ticks(all) };
}

/** A label beyond this fraction of the axis would overflow the chart. */
const LABELS = 0.93;

export function Axis({ of }: { of: Timeline }) {
  return (
    <svg class="axis" aria-hidden="true">
      {of.ticks.filter((it) => it.at <= LABELS * of.all).map((it, i) => <text key={it.at} class={i > 2 ? "wide" : ""} x={`${(100 * it.at) / of.all}%`} y="14">{it.text}</text>)}
    </svg>
  );
}

/** Draws one step's time. All steps are open while rows flow, and each is busy for part of that time. */
export function Bar({ of: { spans: { waits, launches, works, commits }, from, all, ticks: marks }, step, writes }: { of: Timeline; step: StepReport; writes: boolean }) {
  const part = (millis: number) => `${((100 * millis) / all).toFixed(2)}%`;
  const least = (millis: number) => `${Math.max(0.3, (100 * millis) / all).toFixed(2)}%`;
  const begun = waits - from;
  const open = begun + launches;
  return (
    <svg class="bar" aria-hidden="true">
      {marks.map((it) => <rect key={it.at} class="f-line" x={part(it.at)} width="1" height="100%" />)}
      {begun > 0 && <rect class="f-data" y="9" width={part(begun)} height="2" />}
      {launches > 0 && <rect class="f-data" x={part(begun)} y="6" width={part(launches)} height="8" />}
      <rect class="f-soft" x={part(open)} y="3" width={part(works)} height="14" />
      <rect class="f-data" x={part(open)} y="3" width={least(Math.min(step.millis, works))} height="14" />
      {writes && commits > 0 && <rect class="f-ink" x={part(open + works)} y="3" width={least(commits)} height="14" />}
    </svg>
  );
}

/** Renders the legend, with the duration of each phase. */
export function TimeKey({ of: { spans: { waits, launches, works, commits } } }: { of: Timeline }) {
  return (
    <p class="key">
      {waits > 0 && <span><Form class="f-data" y={6} height={2} />waited {duration(waits)}</span>}
      {launches > 0 && <span><Form class="f-data" y={3} height={8} />launched in {duration(launches)}</span>}
      <span><Form class="f-soft" />elapsed {duration(works)}</span>
      <span><Form class="f-data" />busy</span>
      {commits > 0 && <span><Form class="f-ink" />committed in {duration(commits)}</span>}
    </p>
  );
}

function Form({ class: shade, y = 0, height = 14 }: { class: string; y?: number; height?: number }) {
  return <svg width="20" height="14" aria-hidden="true"><rect class={shade} y={y} width="20" height={height} /></svg>;
}
