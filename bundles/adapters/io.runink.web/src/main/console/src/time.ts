import { signal } from "@preact/signals";

/** The console shows all times in one time zone, which it displays. */

const OWN = Intl.DateTimeFormat().resolvedOptions().timeZone;

export const zone = signal(known(localStorage.getItem("zone")) ?? OWN);

/** The browser's time zone and UTC; schedules add their own. */
export const zones = signal([...new Set([OWN, "UTC", zone.value])]);

export function choose(name: string): void {
  zone.value = name;
  localStorage.setItem("zone", name);
}

export function offer(name: string): void {
  if (known(name) && !zones.value.includes(name)) zones.value = [...zones.value, name];
}

function known(name: string | null): string | null {
  try {
    return name && new Intl.DateTimeFormat("en", { timeZone: name }).resolvedOptions().timeZone && name;
  } catch {
    return null;
  }
}

const FORMS = {
  day: { weekday: "long", day: "numeric", month: "long" },
  clock: { hour: "2-digit", minute: "2-digit" },
  seconds: { hour: "2-digit", minute: "2-digit", second: "2-digit" },
  date: { year: "numeric", month: "numeric", day: "numeric" },
  near: { day: "numeric", month: "short" },
  far: { day: "numeric", month: "short", year: "numeric" },
} as const satisfies Record<string, Intl.DateTimeFormatOptions>;

/** Caches formatters: creating one costs more than a hundred uses, and a table has hundreds of times. */
const forms = new Map<string, Intl.DateTimeFormat>();

function written(at: number, form: keyof typeof FORMS): string {
  const key = `${form} ${zone.value}`;
  const known = forms.get(key) ?? new Intl.DateTimeFormat("en-GB", { timeZone: zone.value, ...FORMS[form] });
  forms.set(key, known);
  return known.format(at);
}

export function day(at: number): string {
  return written(at, "day");
}

/** Formats a day, such as 9 Dec. */
export function date(at: number): string {
  return written(at, "near");
}

export function clock(at: number): string {
  return written(at, "clock");
}

export function seconds(at: number): string {
  return written(at, "seconds");
}

/** Formats a time: 09:12 for today, otherwise with the day, and with the year if it is distant. */
export function moment(at: number, now = Date.now()): string {
  const DAY = 86_400_000;
  const away = Math.abs(now - at);
  if (away < DAY && written(at, "date") === written(now, "date")) return clock(at);
  return `${written(at, away < 300 * DAY ? "near" : "far")} ${clock(at)}`;
}
