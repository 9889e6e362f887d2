import type { Rows } from "../model";

/** Small charts that accompany numbers shown as text. */

export function Strip({ rows }: { rows: Rows }) {
  const { read, written, quarantined, filtered } = rows;
  // A step can write derived rows that were never read.
  const all = Math.max(read, written + quarantined + filtered);
  if (all === 0) return null;
  const parts = [[written, "f-data"], [quarantined, "f-wrong"], [filtered, "f-soft"]] as const;
  // A few rejected rows in a million must remain visible.
  const least = 1;
  const shown = parts.filter(([value]) => value > 0).map(([value, shade]) => ({ shade, share: Math.max(least, (100 * value) / all) }));
  const scale = (100 - 0.25 * (shown.length - 1)) / shown.reduce((sum, it) => sum + it.share, 0);
  let at = 0;
  return (
    <svg class="strip" aria-hidden="true">
      {shown.map(({ shade, share }) => {
        const from = at;
        at += share * scale + 0.25;
        return <rect key={shade} class={shade} x={`${from.toFixed(2)}%`} width={`${(share * scale).toFixed(2)}%`} height="100%" />;
      })}
    </svg>
  );
}

/** Draws the open and resolved rows of a group, scaled to the largest group. */
export function Fates({ open, settled, most }: { open: number; settled: number; most: number }) {
  const share = (rows: number) => (rows === 0 || most === 0 ? 0 : Math.max(1, (99 * rows) / most));
  return (
    <svg class="strip" aria-hidden="true">
      <rect class="f-line" width="100%" height="100%" />
      <rect class="f-wrong" width={`${share(open)}%`} height="100%" />
      <rect class="f-data" x={`${share(open)}%`} width={`${share(settled)}%`} height="100%" />
    </svg>
  );
}

/** Draws values of consecutive runs in a table row. The numbers are shown next to it and in its label. */
export function Trend({ values, most = 0, says }: { values: readonly number[]; most?: number; says: string }) {
  const high = Math.max(most, ...values) || 1;
  const step = 100 / Math.max(1, values.length);
  return (
    <svg class="trend" role="img" aria-label={says}>
      <title>{says}</title>
      {values.map((value, i) => {
        const part = value === 0 ? 4 : Math.max(10, (100 * value) / high);
        return <rect key={i} class={i === values.length - 1 ? "f-ink" : "f-data"} x={`${i * step}%`} y={`${100 - part}%`} width={`${0.72 * step}%`} height={`${part}%`} />;
      })}
    </svg>
  );
}

/** Draws a run's steps in a line, and marks the one that stopped it. */
export function Reached({ step, of }: { step: number; of: number }) {
  const at = (i: number) => `${of === 1 ? 50 : 3 + (94 * i) / (of - 1)}%`;
  return (
    <svg class="spark" role="img" aria-label={`Stopped at step ${step + 1} of ${of}`}>
      <line class="l-data" x1={at(0)} x2={at(of - 1)} y1="12" y2="12" stroke-width="1.5" />
      {Array.from({ length: of }, (_, i) => i === step ? (
        <svg key={i} x={at(i)} y="12" overflow="visible"><circle class="f-paper" r="7" /><path class="l-wrong" stroke-width="2.4" d="M-4 -4l8 8M4 -4l-8 8" /></svg>
      ) : <circle key={i} class={i < step ? "f-ink" : "f-paper l-data"} cx={at(i)} cy="12" r={i < step ? 4.5 : 4} stroke-width="1.5" />)}
      <text x={at(step)} y="32" text-anchor={step === 0 ? "start" : step === of - 1 ? "end" : "middle"}>step {step + 1} of {of}</text>
    </svg>
  );
}

/** Draws one bar per value, and colors the last one. */
export function Spark({ values, last }: { values: readonly number[]; last: "f-data" | "f-wrong" | "f-waits" }) {
  const most = Math.max(1, ...values);
  const step = 100 / Math.max(values.length, 14);
  return (
    <svg class="spark" aria-hidden="true">
      {values.map((value, i) => {
        const high = Math.max(4, (100 * value) / most);
        const from = 100 - (values.length - i) * step;
        return <rect key={i} class={i === values.length - 1 ? last : "f-data"} x={`${from}%`} y={`${100 - high}%`} width={`${0.72 * step}%`} height={`${high}%`} />;
      })}
    </svg>
  );
}
