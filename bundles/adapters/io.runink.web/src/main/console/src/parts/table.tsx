import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { address } from "../address";
import { zone } from "../time";

/**
 * A table that `j` and `k` navigate. The row whose link has the focus is the selected row. The container is focusable so
 * that the keyboard can scroll it on a narrow screen.
 */
export function Table({ head, children, kind, label, foot }: { head?: ComponentChildren; children: ComponentChildren; kind?: string; label?: string; foot?: ComponentChildren }) {
  return (
    <>
      <div class="table" tabIndex={0} {...(label ? { role: "group", "aria-label": label } : {})}>
        <table class={kind}>
          {head && <thead>{head}</thead>}
          <tbody>{children}</tbody>
        </table>
      </div>
      {foot && <p class="more">{foot}</p>}
    </>
  );
}

/** The row count beyond which only visible rows are rendered. */
const ALL = 120;
/** Extra rows rendered above and below the viewport, to cover one frame of wheel scrolling. */
const SPARE = 24;

interface RowsProps<T> {
  readonly items: readonly T[];
  readonly columns: number;
  readonly row: (item: T, index: number) => JSX.Element;
  /** Called when the last row becomes visible. */
  readonly more?: (() => void) | undefined;
}

/** Renders rows of equal height, and virtualizes long lists. */
export function Rows<T>({ items, columns, row, more }: RowsProps<T>) {
  const mark = useRef<HTMLTableRowElement>(null);
  // Render only the visible rows first, and the rest after the first paint.
  const [[from, until, height], show] = useState(() => [0, Math.ceil(innerHeight / 28), 28]);
  const drawn = useRef<{ of: readonly unknown[]; elements: Map<number, JSX.Element> }>({ of: [], elements: new Map() });
  const many = items.length > ALL;
  useEffect(() => {
    if (!many && !more) return;
    let planned = 0;
    const look = () => {
      planned = 0;
      const first = mark.current;
      if (!first) return;
      const real = first.nextElementSibling?.nextElementSibling?.getBoundingClientRect().height ?? 0;
      const high = real > 8 ? real : height;
      const top = -first.getBoundingClientRect().top / high;
      const start = Math.max(0, Math.floor(top) - SPARE);
      const end = Math.min(items.length, Math.ceil(top + innerHeight / high) + SPARE);
      show((old) => (old[0] === start && old[1] === end && old[2] === high ? old : [start, end, high]));
      if (end >= items.length - SPARE) more?.();
    };
    const plan = () => (planned ||= requestAnimationFrame(look));
    look();
    addEventListener("scroll", plan, { passive: true });
    addEventListener("resize", plan);
    return () => {
      cancelAnimationFrame(planned);
      removeEventListener("scroll", plan);
      removeEventListener("resize", plan);
    };
  }, [items.length, many, more, height]);
  const [start, end] = many ? [Math.min(from, items.length), Math.min(until, items.length)] : [0, items.length];
  // Identical elements are not diffed again, so scrolling costs only the new rows.
  const of = [row, items, address.value, zone.value];
  const before = of.every((it, i) => it === drawn.current.of[i]) ? drawn.current.elements : new Map<number, JSX.Element>();
  const elements = new Map(items.slice(start, end).map((item, i) => [start + i, before.get(start + i) ?? row(item, start + i)]));
  drawn.current = { of, elements };
  return (
    <>
      <tr ref={mark} class="gap" aria-hidden="true" />
      <Gap columns={columns} height={start * height} />
      {[...elements.values()]}
      <Gap columns={columns} height={(items.length - end) * height} />
    </>
  );
}

function Gap({ columns, height }: { columns: number; height: number }) {
  return <tr class="gap" aria-hidden="true">{height > 0 && <td colSpan={columns}><svg width="1" height={height} /></td>}</tr>;
}
