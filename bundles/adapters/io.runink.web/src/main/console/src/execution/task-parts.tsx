import { useMemo, useState } from "preact/hooks";
import { address, settle, to } from "../address";
import type { RunDetail } from "../model";
import { Section } from "../parts/frame";
import { StateMark } from "../parts/marks";
import { None } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { count, duration, file, many, plain } from "../text";
import { byStatus, PART_STATES, reused, selectParts, STATUSES, type Part } from "./task";
import "./task.css";

/** More rows would push the program's output far down the page. */
const FIRST_ROWS = 30;

/** Shows the models, tests or other parts that a run's task has reported. */
export function TaskParts({ run: { run, herd, parts } }: { run: RunDetail }) {
  const [all, setAll] = useState(false);
  const status = address.value.query.get("status") ?? "";
  const name = address.value.query.get("part") ?? "";
  const matching = useMemo(() => selectParts(parts, run, status, name), [parts, run, status, name]);
  const earlier = parts.filter((it) => reused(it, run)).length;
  const foot = !all && matching.length > FIRST_ROWS && <button type="button" class="link" onClick={() => setAll(true)}>Show all {count(matching.length)}</button>;
  return (
    <Section title="Parts" aside={`${many(parts.length, "part")}${earlier > 0 ? `, ${count(earlier)} reused from earlier attempts` : ""}`}>
      <div class="task-tools">
        <p class="sum">{byStatus(parts).map(([it, total]) => <StateMark key={it} state={PART_STATES[it]} word={`${count(total)} ${it}`} />)}</p>
        <select aria-label="Status of parts" value={status} onChange={(event) => settle({ status: event.currentTarget.value })}>
          <option value="">All statuses</option>
          {STATUSES.map((it) => <option key={it} value={it}>{PART_STATES[it].word}</option>)}
        </select>
        <input type="search" aria-label="Find a part" placeholder="Find a part" value={name} onInput={(event) => settle({ part: event.currentTarget.value })} />
      </div>
      {matching.length === 0 ? <None>No part matches.</None> : (
        <Table label="Parts" foot={foot} head={<tr><th>Status</th><th>Name</th><th class="wide">Kind</th><th class="wide">Dataset</th><th class="num" title="Rows written, or rows that failed a check">Rows</th><th class="num wide">Time</th></tr>}>
          <Rows items={all ? matching : matching.slice(0, FIRST_ROWS)} columns={6} row={(it) => <Row key={it.id} part={it} run={run} herd={herd} />} />
        </Table>
      )}
    </Section>
  );
}

function Row({ part, run, herd }: { part: Part; run: string; herd: string }) {
  // A check writes nothing, so it links to what it examines.
  const datasets = part.dataset ? [part.dataset] : part.inputs;
  return (
    <tr>
      <td><StateMark state={PART_STATES[part.status]} />{reused(part, run) && <> (<a href={to(["runs", part.run])}>reused</a>)</>}</td>
      <td class="name" title={plain(part.name)}>{plain(part.name)}</td>
      <td class="wide quiet">{plain(part.kind)}</td>
      <td class="wide task-datasets">{datasets.map((uri, i) => <span key={uri}>{i > 0 && ", "}<a href={to(["datasets"], { at: uri, herd })} title={plain(uri)}>{file(uri)}</a></span>)}</td>
      <td class="num">{part.rows === null ? "–" : count(part.rows)}</td>
      <td class="num wide">{part.millis === 0 ? "–" : duration(part.millis)}</td>
    </tr>
  );
}
