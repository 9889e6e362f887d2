import { useState } from "preact/hooks";
import { address, here, settle, to } from "../address";
import { query, useAnswer } from "../api";
import type { Shape } from "../judge";
import type { Deployment, Schemas } from "../model";
import { nth, type Unit } from "../partitions";
import { refusal } from "../parts/deeds";
import { Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { Message, Trouble, Waiting } from "../parts/say";
import { Table } from "../parts/table";
import { brief, count, many, plain } from "../text";
import { BulkBar, type BulkAction } from "./bulk";
import { RunButton } from "./button";
import { backfillRanges, partitionAt, periods, PERIODS_SHOWN, periodStart, shift, type Period } from "./periods";
import { describe, usePreview } from "./preview";
import { toggled } from "./selection";
import "./runs.css";

type Partition = Schemas["PartitionStatus"];
type PartitionList = Schemas["PartitionList"];

const SHAPES: Readonly<Record<Exclude<Partition["state"], "missing">, Shape>> = { completed: "completed", failed: "failed", running: "working", held: "held" };
const WEEKDAYS = ["Mo", "Tu", "We", "Th", "Fr", "Sa", "Su"];
const FAILURES_SHOWN = 10;

/** Shows the state of each partition of a deployment, and backfills the selected ones. */
export function Calendar({ of, unit }: { of: Deployment; unit: Unit }) {
  const valid = (name: string) => address.value.query.getAll(name).find((it) => nth(it, unit) !== null);
  const now = partitionAt(Date.now(), unit, of.zone);
  // The page must not move when the failure that it opened on is repaired.
  const [opening] = useState(of.failures.latest[0]?.partition ?? now);
  const focus = valid("partition");
  const until = valid("until") ?? focus ?? opening;
  const shown = periods(until, unit);
  const path = `deployments/${encodeURIComponent(of.name)}/partitions`;
  const page = useAnswer<PartitionList>(query(path, { herd: of.herd, from: shown[0]?.keys[0], to: shown.at(-1)?.keys.at(-1) }));
  const failed = useAnswer<PartitionList>(query(path, { herd: of.herd, failed: "true" }));
  const partitions = page.data?.partitions ?? [];
  const states = new Map(partitions.map((it) => [it.partition, it]));
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const selectable = (key: string) => !["running", "held"].includes(states.get(key)?.state ?? "");
  const select = (keys: readonly string[], on: boolean) => setSelected((old) => toggled(old, on ? keys.filter(selectable) : keys, on));
  const pick = (key: string, extend: boolean) => {
    const [first = key, last = key] = extend && focus ? [focus, key].sort() : [];
    select([...states.keys()].filter((it) => it >= first && it <= last), extend || !selected.has(key));
    settle({ partition: key, until });
  };
  const selectAll = (state: Partition["state"], among: readonly Partition[] = []) => {
    const keys = among.filter((it) => it.state === state).map((it) => it.partition);
    return keys.length > 0 && <button onClick={() => select(keys, true)}>Select {count(keys.length)} {state}</button>;
  };
  const move = (pages: number) => settle({ until: periodStart(until, unit, pages * PERIODS_SHOWN[unit]) });
  const detail = states.get(focus ?? "");
  const problem = page.problem ?? failed.problem;
  const keys = [...selected].filter(selectable);
  return (
    <Section title="Partitions" aside={`By ${unit} in ${plain(of.zone)}. Shift-click selects a range.`}>
      <div class="do calendar-tools">
        <button onClick={() => move(-1)}>Earlier</button>
        <button onClick={() => move(1)}>Later</button>
        <button onClick={() => settle({ until: now })}>Current</button>
        {selectAll("failed", failed.data?.partitions)}
        {selectAll("missing", partitions)}
      </div>
      {problem && <Trouble problem={problem} />}
      {of.failures.incomplete && <p class="is-waits">This node cannot read the whole run history, so older failures may appear as missing.</p>}
      <div class={`calendar by-${unit}`}>{shown.map((it) => <Grid key={it.name} period={it} unit={unit} states={states} selected={selected} pick={pick} />)}</div>
      {!page.data && !problem && <Waiting />}
      <p class="key">{Object.entries(SHAPES).map(([state, shape]) => <span key={state} data-partition={state}><Mark shape={shape} />{state}</span>)}<span>gray: missing</span></p>
      {detail && <Detail key={detail.partition} of={of} status={detail} />}
      {failed.data && failed.data.total > 0 && <Failures list={failed.data} />}
      <BulkBar selected={keys} actions={[backfill(of, keys)]} deselect={(done) => select(done, false)} />
    </Section>
  );
}

function backfill(of: Deployment, keys: readonly string[]): BulkAction {
  const ranges = backfillRanges(keys, of.complete);
  return {
    label: `Backfill ${many(keys.length, "partition")}`,
    question: [
      `Run ${keys.length > 5 ? many(keys.length, "partition") : [...keys].sort().join(", ")}?`,
      ranges.length > 1 && `They form ${ranges.length} backfills, which can run at the same time.`,
      ranges.some((it) => it.again) && "Completed partitions run again, so an output that appends can receive their rows twice.",
    ].filter(Boolean).join(" "),
    outcome: "backfills started",
    requests: ranges.map((it) => ({
      name: it.from === it.to ? it.from : `${it.from} to ${it.to}`,
      herd: of.herd,
      path: "backfills",
      body: { herd: of.herd, deployment: of.name, ...it },
      keys: keys.filter((key) => key >= it.from && key <= it.to),
    })),
  };
}

interface GridProps {
  readonly period: Period;
  readonly unit: Unit;
  readonly states: ReadonlyMap<string, Partition>;
  readonly selected: ReadonlySet<string>;
  readonly pick: (key: string, extend: boolean) => void;
}

/** A period is one tab stop, and the arrow keys move within it. */
function Grid({ period, unit, states, selected, pick }: GridProps) {
  const navigate = (event: KeyboardEvent, key: string) => {
    const grid = (event.currentTarget as HTMLElement).parentElement as HTMLElement;
    const columns = getComputedStyle(grid).gridTemplateColumns.split(" ").length;
    const offset = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[event.key];
    if (!offset) return;
    event.preventDefault();
    grid.querySelector<HTMLElement>(`[value="${shift(key, unit, offset)}"]`)?.focus();
  };
  return (
    <div role="group" aria-label={period.name}>
      <h3>{period.name}</h3>
      <div class="calendar-grid">
        {unit === "day" && [...WEEKDAYS, ...Array<string>(period.indent).fill("")].map((it, i) => <span key={i} aria-hidden="true">{it}</span>)}
        {period.keys.map((key, i) => {
          const state = states.get(key)?.state;
          return (
            <button
              key={key} value={key} data-partition={state} tabIndex={i === 0 ? 0 : -1}
              aria-label={`${key.replace("T", " ")}: ${state ?? "not due"}`} aria-pressed={selected.has(key)} aria-disabled={!state}
              onClick={(it) => state && pick(key, it.shiftKey)} onKeyDown={(it) => navigate(it, key)}
            >
              {key.slice(-2)}{state && state !== "missing" && <Mark shape={SHAPES[state]} />}
            </button>
          );
        })}
      </div>
    </div>
  );
}

/** Scrolls to the partition that a link names. A click in the calendar sets `until`, and must not move the page. */
function reveal(detail: HTMLElement | null): void {
  if (!address.value.query.has("until")) detail?.scrollIntoView({ block: "nearest" });
}

function Detail({ of, status: { partition, state, run, reason } }: { of: Deployment; status: Partition }) {
  const unexplained = reason === "" && (state === "missing" || state === "failed");
  // A partition that starts in a zone east of UTC can have runs on the day before.
  const since = shift(`${partition}-01`.slice(0, 10), "day", -1);
  return (
    <div ref={reveal} class="partition-detail" aria-live="polite">
      <h3>{partition}: {state}</h3>
      {reason && <p><Message text={reason} /></p>}
      {unexplained && <p>No reason is stored. {refusal("Run", "run.start", of.herd) === null && <StartCheck of={of} partition={partition} />}</p>}
      <div class="do">
        {run && <a class="button" href={to(["runs", run])}>Open run {brief(run)}</a>}
        <a class="button" href={to(["runs"], { herd: of.herd, deployment: of.name, partition, since })}>All runs</a>
        {state !== "running" && state !== "held" && <RunButton target={of} partition={partition} label="Run this partition" />}
      </div>
    </div>
  );
}

function StartCheck({ of, partition }: { of: Deployment; partition: string }) {
  const problem = usePreview(of, partition, []).data?.problems[0];
  return problem ? <>A run cannot start now: <Message text={describe(problem)} /></> : null;
}

function Failures({ list }: { list: PartitionList }) {
  const [limit, setLimit] = useState(FAILURES_SHOWN);
  const shown = list.partitions.slice(-limit).reverse();
  const more = limit < list.partitions.length && <button onClick={() => setLimit(limit * 5)}>Show more</button>;
  return (
    <div class="block partition-failures">
      <Table head={<tr><th>Failed</th><th>Reason</th></tr>} foot={shown.length < list.total && <>{count(shown.length)} of {count(list.total)}{more}</>}>
        {shown.map(({ partition, reason }) => (
          <tr key={partition}>
            <td><a href={here({ partition, until: null })}>{partition}</a></td>
            <td class="cause"><Message text={reason || "No longer stored. Open the partition to check whether it can start."} /></td>
          </tr>
        ))}
      </Table>
    </div>
  );
}
