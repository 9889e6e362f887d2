import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { plain } from "../text";
import { seconds } from "../time";
import { isError, type Line } from "./lines";

/** In pixels, as in output.css. Lines do not wrap, so that the position of each is known without rendering it. */
const LINE_HEIGHT = 20;
const VISIBLE = 20;
/** Rendered on each side of the visible lines, for smooth scrolling and for selecting a whole traceback. */
const OVERSCAN = 60;

interface Props {
  readonly lines: readonly Line[];
  /** Whether earlier lines are yet to be inserted. */
  readonly loading: boolean;
  readonly wanted: RegExp | null;
  /** The index of the line with the selected match. */
  readonly current: number | undefined;
  /** Whether the last line stays in view. */
  readonly following: boolean;
  readonly onFollow: (following: boolean) => void;
}

/** Renders only the lines near the scroll position. */
export function Viewport({ lines, loading, wanted, current, following, onFollow }: Props) {
  const box = useRef<HTMLDivElement>(null);
  const [scrolled, setScrolled] = useState(0);
  const revealing = useRef(false);
  const previewed = useRef(0);
  const top = Math.min(following ? Infinity : scrolled, Math.max(0, lines.length - VISIBLE));
  const first = Math.max(0, top - OVERSCAN);
  const end = Math.min(lines.length, top + VISIBLE + OVERSCAN);
  const scrollTo = (line: number) => {
    box.current?.scrollTo({ top: line * LINE_HEIGHT });
    setScrolled(line);
  };
  useLayoutEffect(() => {
    if (following) scrollTo(lines.length);
    // A reader who has scrolled up in the last lines keeps the distance from the end.
    else if (previewed.current > 0 && previewed.current < lines.length) scrollTo(scrolled + lines.length - previewed.current);
    previewed.current = loading ? lines.length : 0;
  }, [following, lines, loading]);
  useLayoutEffect(() => {
    revealing.current = current !== undefined && !following;
    if (revealing.current) scrollTo(Math.max(0, (current ?? 0) - VISIBLE / 2));
  }, [current, wanted]);
  // The match may be far to the right, and is rendered only after the vertical scroll.
  useLayoutEffect(() => {
    const match = revealing.current && box.current?.querySelector(".current mark");
    if (!match) return;
    match.scrollIntoView({ block: "nearest", inline: "nearest" });
    revealing.current = false;
  });
  const onScroll = ({ currentTarget: it }: { currentTarget: HTMLElement }) => {
    setScrolled(Math.floor(it.scrollTop / LINE_HEIGHT));
    const atEnd = it.scrollHeight - it.scrollTop - it.clientHeight < LINE_HEIGHT;
    // A match near the end must not be scrolled away by new lines.
    if (!atEnd || current === undefined) onFollow(atEnd);
  };
  return (
    <div ref={box} class="output-lines" role="region" aria-label="Output lines" tabIndex={0} onScroll={onScroll}>
      <div>
        <svg aria-hidden="true" width="1" height={first * LINE_HEIGHT} />
        {lines.slice(first, end).map((it, i) => <Row key={first + i} line={it} wanted={wanted} current={first + i === current} />)}
        <svg aria-hidden="true" width="1" height={(lines.length - end) * LINE_HEIGHT} />
      </div>
    </div>
  );
}

function Row({ line, wanted, current }: { line: Line; wanted: RegExp | null; current: boolean }) {
  const kind = line.omitted > 0 ? "omitted" : isError(line.text) ? "error" : "";
  const parts = (wanted ? line.text.split(wanted) : [line.text]).map((it) => it.split("\t").map(plain).join("\t"));
  return (
    <div class={`output-line ${kind} ${current ? "current" : ""}`}>
      <span class="output-source">{seconds(Date.parse(line.at))} {plain(line.step)}</span>
      <span>{parts.map((it, i) => (i % 2 === 1 ? <mark key={i}>{it}</mark> : it))}</span>
    </div>
  );
}
