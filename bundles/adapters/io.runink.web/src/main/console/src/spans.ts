import type { Report, StepReport } from "./model";

/** The consecutive phases of a run, in milliseconds. */
export interface Spans {
  readonly waits: number;
  readonly launches: number;
  readonly works: number;
  readonly commits: number;
}

/** Maps the stages of `runi run --profile` to the displayed phases. */
const PARTS: Readonly<Record<string, keyof Spans>> = { schedule: "waits", launch: "launches", work: "works", commit: "commits", leave: "commits" };

/** Sums the phases. Reports of earlier versions have no stages, so all their time counts as work. */
export function spans({ stages = [], steps }: Partial<Pick<Report, "stages">> & { steps: readonly Pick<StepReport, "millis">[] }): Spans {
  const found = { waits: 0, launches: 0, works: 0, commits: 0 };
  for (const { name, micros } of stages) {
    const part = PARTS[name];
    if (part) found[part] += micros / 1000;
  }
  const longest = steps.reduce((most, it) => Math.max(most, it.millis), 0);
  return found.works > 0 ? found : { ...found, works: Math.max(1, longest) };
}

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const UNITS = [[1, "ms"], [SECOND, "s"], [MINUTE, "min"], [HOUR, "h"]] as const;
const ROUND = [...[1, 2, 5, 10, 20, 50, 100, 200, 500], ...[1, 2, 5, 10, 20, 30].map((it) => it * SECOND), ...[1, 2, 5, 10, 20, 30].map((it) => it * MINUTE), ...[1, 2, 4, 8, 24, 48, 120, 240].map((it) => it * HOUR)];

export interface Tick {
  readonly at: number;
  readonly text: string;
}

/** Returns about four ticks at round values; the first shows the unit. */
export function ticks(all: number): Tick[] {
  const step = ROUND.find((it) => all / it < 5) ?? 240 * HOUR;
  // Half seconds are easier to read than hundreds of milliseconds.
  const [size, unit] = [...UNITS].reverse().find(([it]) => Math.max(step, step === 500 ? SECOND : 0) >= it) ?? UNITS[0];
  return Array.from({ length: Math.min(5, Math.floor(all / step) + 1) }, (_, i) => ({ at: i * step, text: i === 0 ? `0 ${unit}` : String((i * step) / size) }));
}
