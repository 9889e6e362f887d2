/** The layout of the partition calendar, and the backfills for a selection. */
import { between, nth, within, type Unit } from "../partitions";

const KEY_LENGTH: Readonly<Record<Unit, number>> = { hour: 13, day: 10, month: 7 };
/** Hours are grouped by day, days by month, and months by year. */
const PERIOD_LENGTH: Readonly<Record<Unit, number>> = { hour: 10, day: 7, month: 4 };
export const PERIODS_SHOWN: Readonly<Record<Unit, number>> = { hour: 7, day: 3, month: 3 };

export function shift(key: string, unit: Unit, offset: number): string {
  const ordinal = (nth(key, unit) ?? 0) + offset;
  const at = unit === "month" ? Date.UTC(2000, ordinal - 12 * 2000) : ordinal * (unit === "hour" ? 3_600_000 : 86_400_000);
  return new Date(at).toISOString().slice(0, KEY_LENGTH[unit]);
}

/** Returns the first partition of the period at an offset from the one that contains a key. */
export function periodStart(key: string, unit: Unit, offset: number): string {
  const period = key.slice(0, PERIOD_LENGTH[unit]);
  if (unit === "hour") return `${shift(period, "day", offset)}T00`;
  return unit === "day" ? `${shift(period, "month", offset)}-01` : shift(`${period}-01`, "month", 12 * offset);
}

export interface Period {
  readonly name: string;
  readonly keys: readonly string[];
  /** The number of empty cells before the first day, in weeks that start on Monday. */
  readonly indent: number;
}

/** Returns the periods of the page that ends with the one containing a key. */
export function periods(last: string, unit: Unit): Period[] {
  return Array.from({ length: PERIODS_SHOWN[unit] }, (_, i) => {
    const first = periodStart(last, unit, i + 1 - PERIODS_SHOWN[unit]);
    return {
      name: first.slice(0, PERIOD_LENGTH[unit]),
      keys: Array.from({ length: between(first, periodStart(first, unit, 1)) - 1 }, (_, offset) => shift(first, unit, offset)),
      indent: unit === "day" ? (new Date(first).getUTCDay() + 6) % 7 : 0,
    };
  });
}

/** Returns the partition that contains a time in a deployment's zone. */
export function partitionAt(at: number, unit: Unit, timeZone: string): string {
  // Swedish dates have the order and the separators of ISO 8601.
  const format = (zone: string) => new Date(at).toLocaleString("sv-SE", { timeZone: zone }).replace(" ", "T").slice(0, KEY_LENGTH[unit]);
  try {
    return format(timeZone);
  } catch {
    // Java accepts zone IDs that browsers do not.
    return format("UTC");
  }
}

export interface BackfillRange {
  from: string;
  to: string;
  again: boolean;
}

/** Returns backfills that run exactly the selected partitions. A range spans completed partitions if it skips them. */
export function backfillRanges(selected: Iterable<string>, complete: Readonly<Record<string, string>>): BackfillRange[] {
  const ranges: BackfillRange[] = [];
  let skips = false;
  for (const key of [...selected].sort()) {
    const again = within(complete, key, key) > 0;
    const last = ranges.at(-1);
    const gap = last ? between(last.to, key) - 2 : 0;
    if (last && (gap === 0 ? !(again && skips) : !again && !last.again && within(complete, last.to, key) === gap)) {
      last.to = key;
      last.again ||= again;
      skips ||= gap > 0;
    } else {
      ranges.push({ from: key, to: key, again });
      skips = false;
    }
  }
  return ranges;
}
