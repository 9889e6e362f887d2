/** Partition units. Their keys have the forms 2026-01-01T06, 2026-01-01 and 2026-01. */

export type Unit = "hour" | "day" | "month";

const FORMS: Readonly<Record<Unit, RegExp>> = {
  hour: /^\d{4}-\d\d-\d\dT\d\d$/,
  day: /^\d{4}-\d\d-\d\d$/,
  month: /^\d{4}-\d\d$/,
};

/** Returns the ordinal of a partition within its unit; null for an invalid key. */
export function nth(key: string, unit: Unit): number | null {
  if (!FORMS[unit].test(key)) return null;
  if (unit === "month") {
    const [year = 0, month = 0] = key.split("-").map(Number);
    return month >= 1 && month <= 12 ? 12 * year + month - 1 : null;
  }
  const at = Date.parse(unit === "hour" ? `${key}:00Z` : `${key}T00:00Z`);
  // Some browsers parse an invalid date such as February 31 as a day in March.
  if (Number.isNaN(at) || !new Date(at).toISOString().startsWith(key)) return null;
  return at / (unit === "hour" ? 3_600_000 : 86_400_000);
}

export function unitOf(key: string): Unit | null {
  return (["hour", "day", "month"] as const).find((it) => FORMS[it].test(key)) ?? null;
}

/** Returns the number of partitions in an inclusive range. */
export function between(first: string, last: string): number {
  const unit = unitOf(first);
  const from = unit && nth(first, unit);
  const to = unit && nth(last, unit);
  return from == null || to == null ? 0 : Math.max(0, to - from + 1);
}

/** Counts the partitions in ranges that map a first key to a last key, optionally limited to `first` through `last`. */
export function within(ranges: Readonly<Record<string, string>>, first?: string, last?: string): number {
  return Object.entries(ranges).reduce((sum, [from, to]) => {
    const begin = first !== undefined && first > from ? first : from;
    const end = last !== undefined && last < to ? last : to;
    return sum + (begin <= end ? between(begin, end) : 0);
  }, 0);
}
