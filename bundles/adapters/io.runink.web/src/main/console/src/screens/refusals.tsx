import { address, opened, settle, to } from "../address";
import { query, useAnswer, useAnswers } from "../api";
import { herd, ours, useRejected } from "../herd";
import { pipelines } from "../judge";
import type { Dag, Group, Groups, Run } from "../model";
import { Fates } from "../parts/bars";
import { Head, Section } from "../parts/frame";
import { InHerd } from "../parts/herd";
import { Mark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { meaning } from "../rules";
import { brief, capital, count, many, plain, rows } from "../text";
import { moment, zone } from "../time";

/** The groupings, as accepted by `--by`. */
const BY = ["rule", "run", "pipeline", "day", "herd"] as const;
type By = (typeof BY)[number];

/** The number of DAGs from which rule descriptions are read. */
const DAGS = 20;

/** Shows the number of open rejected rows over all runs. */
export function Refusals({ runs }: { runs: readonly Run[] }) {
  const settings = address.value.query;
  const by = BY.find((it) => it === settings.get("by")) ?? "rule";
  const pipeline = settings.get("pipeline");
  const filter = { herd: herd(), pipeline };
  const answer = useAnswer<Groups>(query("quarantine/groups", { by, ...filter }));
  useRejected(true);
  const names = [...new Set(pipelines(runs).filter((it) => it.runs.some((run) => (run.rows?.quarantined ?? 0) > 0)).map((it) => it.name))].sort();
  const command = ["runi", "quarantine", "list", "--by", by, ...Object.entries(filter).flatMap(([name, value]) => (value ? [`--${name}`, value] : []))];
  return (
    <Read answer={answer}>
      {(data) => (
        <>
          <Head title={data.open === 0 ? "No open rows in quarantine" : `${rows(data.open)} in quarantine`} command={command} facts={<span>{said(data)}. Times in {zone.value}</span>}>
            <form class="fields" role="search" onSubmit={(it) => it.preventDefault()}>
              <label>Group by<select value={by} onChange={(it) => settle({ by: it.currentTarget.value, open: null })}>{BY.map((it) => <option key={it}>{it}</option>)}</select></label>
              <label>Pipeline<select value={pipeline ?? ""} onChange={(it) => settle({ pipeline: it.currentTarget.value, open: null })}><option value="">All {names.length}</option>{names.map((it) => <option key={it} value={it}>{plain(it)}</option>)}</select></label>
              <label>Find<input type="search" value={settings.get("find") ?? ""} placeholder={`a ${by}`} onInput={(it) => settle({ find: it.currentTarget.value })} /></label>
            </form>
          </Head>
          <div class="block"><Counted data={data} by={by} runs={runs} /></div>
        </>
      )}
    </Read>
  );
}

/** Summarizes how many rows are resolved or no longer retained. */
function said({ rows: all, open, groups, gone }: Groups): string {
  if (all === 0) return "No recorded run has rejected rows";
  const runs = new Set(groups.flatMap((it) => it.runs)).size;
  const lost = gone.reduce((sum, it) => sum + it.rows, 0);
  return `${open === all ? "None resolved yet" : `${count(all - open)} of ${count(all)} resolved`}; rejected by ${many(runs, "run")}${runs > 1 ? ", counted once per run" : ""}${lost > 0 ? `; ${rows(lost)} no longer retained` : ""}`;
}

function Counted({ data, by, runs }: { data: Groups; by: By; runs: readonly Run[] }) {
  const settings = address.value.query;
  const text = (settings.get("find") ?? "").toLowerCase();
  const settled = settings.get("settled") !== null;
  const known = new Map(runs.map((it) => [it.run, it]));
  const left = data.groups.filter((it) => settled || it.open > 0);
  const found = left.filter((it) => `${it.name} ${it.pipelines.join(" ")}`.toLowerCase().includes(text));
  const digests = by === "rule" ? [...new Set(found.flatMap((it) => known.get(it.runs.at(-1) ?? "")?.dag ?? []))].slice(0, DAGS) : [];
  const rules = new Map(useAnswers<Dag>(digests.map((it) => `dags/${encodeURIComponent(it)}`), true).flatMap((it) => it.data?.contracts ?? []).flatMap((it) => it.rules).map((it) => [it.id, it]));
  const most = Math.max(0, ...found.map((it) => it.rows));
  const hidden = data.groups.length - left.length;
  return (
    <Section title={`By ${by}`} aside={by === "rule" ? "a row can violate several rules" : undefined}>
      {found.length > 0 && (
        <Table head={<tr><th><span class="unseen">Details</span></th><th>{capital(by)}</th><th class="num">Open</th><th class="wide"><span class="unseen">Share</span></th><th class="num wide">Replayed</th><th class="num wide">Discarded</th><th class="num wide">Since</th>{by === "rule" && <th class="wide">Expected</th>}{by === "pipeline" ? <th class="wide grow" /> : <th class={by === "rule" ? "wide" : "wide grow"}>Pipeline</th>}{by !== "run" && <th class="num wide">Runs</th>}</tr>}>
          <Rows items={found} columns={10} row={(it) => {
            const rule = rules.get(it.name);
            return <Counts key={it.name} of={it} by={by} most={most} wants={rule ? meaning(rule) : ""} known={known} gone={data.gone.map((lost) => lost.run)} />;
          }} />
        </Table>
      )}
      {found.length === 0 && <None>{text ? `No results for “${plain(text)}”.` : "Rows that violate a contract rule appear here, with the rule and the expected value."}</None>}
      {(hidden > 0 || settled) && <p class="more"><span>{hidden > 0 && `${count(hidden)} more with no open rows`}</span><a href={to(["quarantine"], { ...Object.fromEntries(settings), settled: settled ? null : "yes" })}>{settled ? "Show open only" : "Show all"}</a></p>}
    </Section>
  );
}

interface CountsProps {
  readonly of: Group;
  readonly by: By;
  readonly most: number;
  readonly wants: string;
  readonly known: ReadonlyMap<string, Run>;
  readonly gone: readonly string[];
}

function Counts({ of, by, most, wants, known, gone }: CountsProps) {
  const latest = of.runs.at(-1) ?? "";
  const place = `of-${of.name}`.replace(/\s/g, "_");
  const [open, turn] = opened(place);
  const run = by === "run" ? known.get(of.name) : undefined;
  const name = by === "run" ? brief(of.name) : of.name;
  return (
    <>
      <tr>
        <td>{by !== "run" && <button class="turn-row" aria-expanded={open} aria-controls={place} aria-label={`Runs of ${plain(name)}`} onClick={turn}><Mark shape="open" /></button>}</td>
        <td class={by === "rule" || by === "run" ? "code" : ""}><a href={to(["quarantine"], { run: latest, rule: by === "rule" ? of.name : null })}>{plain(name)}</a>{by !== "herd" && <InHerd of={{ herd: of.herds.join(", ") }} />}{run && <span class="quiet wide"> {moment(Date.parse(run.started))}</span>}</td>
        <td class={`num ${of.open > 0 ? "is-wrong" : "zero"}`}>{count(of.open)}</td>
        <td class="wide"><Fates open={of.open} settled={of.rows - of.open} most={most} /></td>
        <td class={`num wide ${of.replayed > 0 ? "" : "zero"}`}>{count(of.replayed)}</td>
        <td class={`num wide ${of.discarded > 0 ? "" : "zero"}`}>{count(of.discarded)}</td>
        <td class="num wide">{of.since ? moment(Date.parse(of.since)) : <span class="zero">–</span>}</td>
        {by === "rule" && <td class="wide cause">{wants}</td>}
        {by === "pipeline" ? <td class="wide" /> : <td class="wide">{of.pipelines.map((it) => <a key={it} class="each short" title={plain(it)} href={to(["pipelines", of.herds[0] ?? "", it])}>{plain(it)}</a>)}</td>}
        {by !== "run" && <td class="num wide">{count(of.runs.length)}</td>}
      </tr>
      {open && <tr class="inside" id={place}><td colSpan={10}>{by === "rule" && <Since run={known.get(of.runs[0] ?? "")} known={known} gone={gone} />}<RunsOf of={of} by={by} known={known} /></td></tr>}
    </>
  );
}

/** Lists the runs that contain the rows of a group. */
function RunsOf({ of, by, known }: { of: Group; by: By; known: ReadonlyMap<string, Run> }) {
  const rule = by === "rule" ? of.name : null;
  const answer = useAnswer<Groups>(query("quarantine/groups", { by: "run", rule, herd: herd(), pipeline: by === "pipeline" ? of.name : null }));
  const ids = new Set(of.runs);
  return (
    <Read answer={answer}>
      {({ groups }) => (
        <ul class="runs-of">
          {groups.filter((it) => ids.has(it.name)).sort((a, b) => b.name.localeCompare(a.name)).map((it) => {
            const run = known.get(it.name);
            return <li key={it.name}><a href={to(["quarantine"], { run: it.name, rule })}>{run && `${moment(Date.parse(run.started))}, `}run <span class="code">{brief(it.name)}</span></a> {it.open > 0 ? `${count(it.open)} open` : "resolved"}</li>;
          })}
        </ul>
      )}
    </Read>
  );
}

/** Shows what else changed in the first run that violated a rule. */
function Since({ run, known, gone }: { run: Run | undefined; known: ReadonlyMap<string, Run>; gone: readonly string[] }) {
  if (!run) return null;
  const before = [...known.values()].find((it) => it.scenario === run.scenario && ours(it) && it.herd === run.herd && it.status === "completed" && it.started < run.started);
  if (!before) return <p>This rule has rejected rows since the earliest recorded run.</p>;
  // Rows that are no longer stored may also have violated the rule.
  if (gone.includes(before.run)) return null;
  return <p>The preceding run had no violations of this rule and used {before.dag === run.dag ? "the same" : "a different"} DAG. <a href={to(["runs", run.run], { with: before.run })}>Compare the runs</a></p>;
}
