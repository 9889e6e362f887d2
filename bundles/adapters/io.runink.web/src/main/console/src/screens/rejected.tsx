import { useEffect, useState } from "preact/hooks";
import { address, here, opened, settle, to } from "../address";
import { again, query, useAnswer, useAnswers } from "../api";
import { mend, mended } from "../mended";
import type { Contract, Dag, Groups, Queue, Rejected, Report, Run } from "../model";
import { adding, has, of, size, turned } from "../numbers";
import { Deeds } from "../parts/deeds";
import { Mark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { broken, columns, hint, judged, rowKey, values, type Edits } from "../repair";
import { brief, cell, count, file, plain, rows } from "../text";
import { useOrigin, Way } from "./origin";
import { Repair, type Tried } from "./repair";

/** Returns the query that counts a run's open, replayed and discarded rows, limited to runs since its day. */
export function ofRun(run: Run, rule: string | null): string {
  return query("quarantine/groups", { by: "run", herd: run.herd, pipeline: run.scenario, since: run.started.slice(0, 10), rule });
}

/** Returns the display names of sources and outputs, by node. Unlike the DAG, the report has partitions and overrides applied. */
export function nodeNames(dag: Dag | undefined, report: Report | null | undefined): ReadonlyMap<string, string> {
  // A file that is named after its run was appended to a directory, where a replay adds another.
  const outputs = report?.outputs.map((it) => ({ name: it.name, uri: it.uri.split(`/${report.run}`)[0] })) ?? [];
  const nodes = [...(dag?.nodes ?? []), ...(report?.inputs ?? []), ...outputs];
  return new Map(nodes.flatMap((it) => (it.uri ? [[it.name, file(it.uri)]] : [])));
}

const PAGE = 200;

/** Shows the rejected rows of a run for selection, correction and replay. */
export function RejectedRows({ run, rule, dag, names }: { run: Run; rule: string | null; dag: Dag | undefined; names: ReadonlyMap<string, string> }) {
  const settings = address.value.query;
  const all = settings.get("settled") !== null;
  const text = (settings.get("find") ?? "").toLowerCase();
  const chosen = settings.get("rows") ?? "";
  const path = `quarantine/${encodeURIComponent(run.run)}`;
  const [pages, setPages] = useState<readonly string[]>([""]);
  const [tried, setTried] = useState<Tried | null>(null);
  const answers = useAnswers<Queue>(pages.map((after) => query(path, { rule, open: all ? null : "true", limit: PAGE, after })), true);
  const counted = useAnswer<Groups>(ofRun(run, rule)).data?.groups.find((it) => it.name === run.run);
  const state = counted && `${counted.open} ${counted.replayed}`;
  // Rows are immutable, but their resolutions change.
  useEffect(() => again(`${path}?`), [state]);
  useEffect(() => setPages([""]), [rule, all]);
  const read = answers.flatMap((it) => it.data?.rows ?? []);
  const next = answers.at(-1)?.data?.next;
  const found = read.filter((it) => text === "" || JSON.stringify([it.record, it.violations]).toLowerCase().includes(text));
  const more = next ? () => setPages((known) => (known.includes(next) ? known : [...known, next])) : undefined;
  const shown = all ? counted?.rows : counted?.open;
  const settled = counted ? counted.rows - counted.open : 0;
  return (
    <section class="block">
      <Read answer={answers[0] ?? {}}>
        {() => (
          <>
            <div class="over">
              <h2>{shown === undefined ? "Rows" : rows(shown)}{rule && <> that {shown === 1 ? "violates" : "violate"} <span class="code">{plain(rule)}</span></>}</h2>
              <p>{chosen && `${count(size(chosen))} selected`}{chosen && (settled > 0 || all) && ". "}{(settled > 0 || all) && <a href={here({ settled: all ? null : "yes" })}>{all ? "Show open only" : `Show ${count(settled)} resolved`}</a>}</p>
            </div>
            {found.length > 0 && <RejectedTable rows={found} run={run.run} dag={dag} named={names} tried={tried} more={more} />}
            {found.length === 0 && <None>{text ? `None of the first ${count(read.length)} rows contains “${plain(text)}”.` : all ? "No rejected rows." : counted?.superseded ? "A later run has read these rows again." : "All rows were replayed or discarded."}</None>}
            {found.length > 0 && <p class="more"><span>{text ? `${count(found.length)} of the first ${count(read.length)}` : `${count(read.length)} of ${count(shown)}`}{next && ". Scroll to load more."}</span><span>Masked as stored</span></p>}
          </>
        )}
      </Read>
      {read.some((it) => it.lasting) && <Withdraw run={run} rule={rule} path={path} />}
      <Repair run={run} open={counted?.open ?? 0} known={read} named={names} tried={tried} setTried={setTried} />
    </section>
  );
}

function Withdraw({ run, rule, path }: { run: Run; rule: string | null; path: string }) {
  const then = () => {
    again(`${path}?`);
    return to(["refresh"], { herd: run.herd });
  };
  const ask = "Later runs will reject these rows again, unless the source is corrected.";
  return (
    <div class="more">
      <span>Corrections apply until the rows change in the source.</span>
      <Deeds deeds={[{ does: "Withdraw corrections", path: `${path}/withdraw`, body: rule ? { rule } : {}, needs: "run.release", herd: run.herd, ask, then }]} />
    </div>
  );
}

interface TableProps {
  readonly rows: readonly Rejected[];
  readonly run: string;
  readonly dag: Dag | undefined;
  readonly named: ReadonlyMap<string, string>;
  readonly tried: Tried | null;
  readonly more: (() => void) | undefined;
}

/** The number of identifying columns that are shown in addition to the invalid one. */
const LEADING = 2;

function RejectedTable({ rows: all, run, dag, named, tried, more }: TableProps) {
  const chosen = address.value.query.get("rows") ?? "";
  const typed = mended(run);
  const rule = address.value.query.get("rule");
  const fields = new Set(all.map((it) => broken(it, rule)?.field));
  const [only] = fields.size === 1 ? fields : [null];
  const contract = dag?.contracts.find((it) => it.id === all[0]?.contract);
  const names = columns(all, contract).filter((it) => it !== only);
  const key = contract?.key.filter((it) => names.includes(it)) ?? [];
  const keyed = all.every((it) => rowKey(it, dag) !== null);
  const leading = [...(keyed ? [] : key), ...names.filter((it) => !key.includes(it))].slice(0, LEADING);
  const open = all.filter((it) => it.state === "open").map((it) => it.row);
  const every = open.length > 0 && open.every((it) => has(chosen, it));
  const choose = () => settle({ rows: every ? null : of(open) });
  return (
    <Table kind="fix" head={
      <tr>
        <th><input type="checkbox" aria-label={every ? "Deselect all" : `Select all ${open.length} shown`} checked={every} disabled={open.length === 0} onChange={choose} /></th>
        <th><span class="unseen">Details</span></th><th class="num">{keyed ? "Key" : "Line"}</th><th class="wide">Source</th>
        {leading.map((it) => <th key={it} class="wide">{plain(it)}</th>)}
        <th>{only ? plain(only) : "Value"}</th><th class="wide">Violation</th><th class="grow">New value</th>
      </tr>
    }>
      <Rows items={all} columns={7 + leading.length} more={more} row={(it) => <RejectedRow key={it.row} of={it} id={keyed ? rowKey(it, dag) : null} run={run} contract={contract} leading={leading} only={only} named={named} chosen={has(chosen, it.row)} typed={typed} tried={tried} />} />
    </Table>
  );
}

interface RowProps {
  readonly of: Rejected;
  /** The key that identifies the row; null if its line does. */
  readonly id: string | null;
  readonly run: string;
  readonly contract: Contract | undefined;
  readonly leading: readonly string[];
  /** The column that is invalid in all rows; null if they differ. */
  readonly only: string | null | undefined;
  readonly named: ReadonlyMap<string, string>;
  readonly chosen: boolean;
  readonly typed: Edits;
  readonly tried: Tried | null;
}

function Value({ of: value }: { of: unknown }) {
  return value == null ? <span class="gone">missing</span> : <>{cell(value)}</>;
}

function label({ of, id }: RowProps): string {
  return id === null ? `line ${of.line}` : `key ${id}`;
}

function RejectedRow(props: RowProps) {
  const { of: row, leading, chosen } = props;
  const first = broken(row, address.value.query.get("rule"));
  const others = row.violations.length - 1;
  const place = `row-${row.row}`;
  const [open, turn] = opened(place);
  const says = label(props);
  return (
    <>
      <tr aria-selected={chosen}>
        <td>{row.state === "open" && <input type="checkbox" aria-label={`Select ${says}`} checked={chosen} onChange={() => settle({ rows: turned(address.value.query.get("rows") ?? "", row.row) })} />}</td>
        <td><button class="turn-row" aria-expanded={open} aria-controls={place} aria-label={`Details of ${says}`} onClick={turn}><Mark shape="open" /></button></td>
        <td class="num">{props.id ?? count(row.line)}</td>
        <td class="wide second">{row.file ? file(row.file) : props.named.get(row.source) ?? plain(row.source)}</td>
        {leading.map((it) => <td key={it} class="wide id" title={values(row)[it] == null ? undefined : cell(values(row)[it])}><Value of={values(row)[it]} /></td>)}
        <td class="code id"><span class={first?.actual == null ? "" : "broke"} title={first?.actual == null ? undefined : cell(first.actual)}><Value of={first?.actual} /></span></td>
        <td class="wide second wants" title={plain(first?.expected ?? "")}>{first?.field && !props.only && <span class="code">{plain(first.field)}</span>} expected {plain(first?.expected ?? "")}{others > 0 && <span class="quiet"> +{others}</span>}</td>
        <td class="grow">{row.state === "open" ? <div class="mend">{first?.field && <Field {...props} column={first.field} says={says} />}<Judged of={row} tried={props.tried} chosen={chosen} /></div> : <Fate of={row} />}</td>
      </tr>
      {open && <tr class="inside" id={place}><td colSpan={7 + leading.length}><Whole {...props} /></td></tr>}
    </>
  );
}

/** Shows a row's violations, its origin and all its columns, since any of them may be the cause. */
function Whole(props: RowProps) {
  const { of: row, contract } = props;
  const origin = useOrigin(props.run, "dlq", row.row).data;
  const wrong = new Set(row.violations.map((it) => it.field));
  const unread = "raw" in values(row);
  const [change, setChange] = useState(unread || row.row in props.typed);
  const names = unread && contract ? contract.fields.map((it) => it.name) : columns([row], contract);
  return (
    <>
      {row.violations.map((it, i) => {
        const change = origin?.rules?.find(({ rule, field }) => rule === it.rule && field === it.field)?.change;
        return <p key={i}><span class="code">{plain(it.rule)}</span>: {it.actual == null ? "missing" : <>got <span class="code">{cell(it.actual)}</span></>}. It would pass with {plain(change ?? `${it.field || "a row"}: ${it.expected}`)}.</p>;
      })}
      {unread && <pre class="log">{cell(values(row)["raw"])}</pre>}
      <dl class="record">
        {names.map((name) => (
          <div key={name}>
            <dt>{plain(name)}</dt>
            <dd>{!unread && <span class={wrong.has(name) ? "broke" : ""}><Value of={values(row)[name]} /></span>}{row.state === "open" && change && <Field {...props} column={name} says={`${label(props)} in the row details`} />}</dd>
          </div>
        ))}
      </dl>
      {row.state === "open" && !change && <button onClick={() => setChange(true)}>Edit other values</button>}
      {origin && <Way of={origin} />}
    </>
  );
}

/** An input for a corrected value. Typing in it selects the row. */
function Field({ of: { row, violations }, run, contract, typed, column, says }: RowProps & { column: string; says: string }) {
  const known = contract?.fields.find((it) => it.name === column);
  const personal = known !== undefined && (known.pii || known.masking !== null);
  const type = (value: string) => mend(run, row, column, value, personal, { rows: adding(address.value.query.get("rows") ?? "", row) });
  const wants = violations.find((it) => it.field === column)?.expected ?? "";
  return <input aria-label={`New ${plain(column)} of ${says}`} placeholder={plain(hint(wants))} value={typed[row]?.[column] ?? ""} spellcheck={false} autocomplete="off" onInput={(it) => type(it.currentTarget.value)} />;
}

/** Shows a row's outcome in the last dry run, if that included the row. */
function Judged({ of: row, tried, chosen }: { of: Rejected; tried: Tried | null; chosen: boolean }) {
  if (!tried || !(chosen || tried.all)) return null;
  const said = judged(row, tried.verdict);
  if (!said) return null;
  return said.rule === null ? <span class="state"><Mark shape="completed" />passes all rules</span> : <span class="state wrong"><Mark shape="failed" />{plain(said.rule)}</span>;
}

function Fate({ of: { replayedBy, reason, state, lasting } }: { of: Rejected }) {
  if (replayedBy) return <span class="state"><Mark shape="completed" />replayed by run <a class="code" href={to(["runs", replayedBy])}>{brief(replayedBy)}</a>{lasting && "; later runs apply its correction"}</span>;
  return <span class="state"><Mark shape="cancelled" />{state}: {plain(reason ?? "")}</span>;
}
