/** Row numbers in the syntax of `--rows`: `1-5,9`. Ranges keep the URL short for large selections. */

type Span = readonly [first: number, last: number];

function spans(text: string): Span[] {
  return text.split(",").flatMap((it): Span[] => {
    const [, first, last = first] = /^(\d{1,15})(?:-(\d{1,15}))?$/.exec(it) ?? [];
    return first ? [[Number(first), Number(last)]] : [];
  });
}

function written(all: readonly Span[]): string {
  const joined: [number, number][] = [];
  for (const [first, last] of [...all].sort((a, b) => a[0] - b[0])) {
    const before = joined.at(-1);
    if (before && first <= before[1] + 1) before[1] = Math.max(before[1], last);
    else joined.push([first, last]);
  }
  return joined.map(([first, last]) => (first === last ? String(first) : `${first}-${last}`)).join(",");
}

export function has(text: string, row: number): boolean {
  return spans(text).some(([first, last]) => first <= row && row <= last);
}

export function size(text: string): number {
  return spans(text).reduce((sum, [first, last]) => sum + last - first + 1, 0);
}

export function of(rows: readonly number[]): string {
  return written(rows.map((it) => [it, it]));
}

export function adding(text: string, row: number): string {
  return written([...spans(text), [row, row]]);
}

/** Toggles the selection of a row. */
export function turned(text: string, row: number): string {
  if (!has(text, row)) return adding(text, row);
  return written(spans(text).flatMap(([first, last]): Span[] => (row < first || row > last ? [[first, last]] : [[first, row - 1], [row + 1, last]])).filter(([first, last]) => first <= last));
}
