import { address, go, here, settle, to } from "../address";
import { useAnswer, useAnswers } from "../api";
import { useRejected, useRuns } from "../herd";
import { pipelines, waiting } from "../judge";
import type { Dag, Groups, Run, RunDetail } from "../model";
import { Fates } from "../parts/bars";
import { Head, Section } from "../parts/frame";
import { Read } from "../parts/say";
import { Table } from "../parts/table";
import { rejectedAgain } from "../repair";
import { meaning } from "../rules";
import { brief, count, plain, rows } from "../text";
import { moment, zone } from "../time";
import { nodeNames, ofRun, RejectedRows } from "./rejected";
import { Refusals } from "./refusals";

/** Shows the counts of rejected rows over all runs, or the rows of one run for correction and replay. */
export function Quarantine() {
  const runs = useRuns();
  const wanted = address.value.query.get("run");
  const listed = wanted ? runs.data?.runs.find((it) => it.run.startsWith(wanted)) : undefined;
  // Rejected rows can outlive their run's place in the list of latest runs.
  const older = useAnswer<RunDetail>(wanted && runs.data && !listed ? `runs/${encodeURIComponent(wanted)}` : null);
  return (
    <Read answer={runs}>
      {(data) => {
        if (!wanted) return <Refusals runs={data.runs} />;
        const refusing = data.runs.filter((it) => (it.rows?.quarantined ?? 0) > 0);
        if (listed) return <OfRun key={listed.run} run={listed} refusing={refusing} />;
        return <>{older.problem && !older.data && <Head title="Rejected rows" which={wanted} />}<Read answer={older}>{(run) => <OfRun key={run.run} run={run} refusing={[...refusing, run]} />}</Read></>;
      }}
    </Read>
  );
}

function OfRun({ run, refusing }: { run: Run; refusing: readonly Run[] }) {
  const settings = address.value.query;
  const detail = useAnswer<RunDetail>(`runs/${encodeURIComponent(run.run)}`);
  const dag = useAnswer<Dag>(`dags/${encodeURIComponent(run.dag)}`, true).data;
  const rule = settings.get("rule");
  const latest = pipelines(refusing).flatMap((it) => it.runs.slice(0, 1));
  const same = refusing.filter((it) => it.scenario === run.scenario && it.herd === run.herd);
  const pick = (id: string) => go(to(["quarantine"], { run: id }));
  const all = run.rows?.quarantined ?? 0;
  const groups = useRejected(true).data;
  const open = groups?.groups.find((it) => it.name === run.run)?.open ?? all;
  const replays = groups ? rejectedAgain(run.run, refusing, waiting(groups)) : [];
  const again = replays.reduce((sum, it) => sum + it.open, 0);
  return (
    <>
      <Head herd={run.herd}
        title={open === 0 && again > 0 ? `${rows(again)} rejected again` : open === 0 && all > 0 ? `No open rows: ${count(all)} resolved` : `${rows(open)} in quarantine`}
        command={["runi", "quarantine", "show", run.run, ...(rule ? ["--rule", rule] : []), ...(settings.get("settled") ? [] : ["--open"])]}
        facts={<span>from <a href={to(["runs", run.run])}>{plain(run.scenario)}, run <span class="code">{brief(run.run)}</span></a>, {moment(Date.parse(run.started))} {zone.value}. <a href={to(["quarantine"])}>All runs</a></span>}
      >
        <form class="fields" role="search" onSubmit={(it) => it.preventDefault()}>
          <label>Pipeline<select value={`${run.herd}/${run.scenario}`} onChange={(it) => pick(latest[it.currentTarget.selectedIndex]?.run ?? run.run)}>{latest.map((it) => <option key={it.run} value={`${it.herd}/${it.scenario}`}>{plain(it.scenario)}</option>)}</select></label>
          <label>Run<select value={run.run} onChange={(it) => pick(it.currentTarget.value)}>{same.map((it) => <option key={it.run} value={it.run}>{brief(it.run)}, {moment(Date.parse(it.started))}</option>)}</select></label>
          <label>Find in rows<input type="search" value={settings.get("find") ?? ""} placeholder="a value" onInput={(it) => settle({ find: it.currentTarget.value })} /></label>
        </form>
      </Head>
      {replays.map((it) => <p key={it.run} class="block is-waits">Still open after a replay: <a href={to(["quarantine"], { run: it.run })}>{rows(it.open)} in run {brief(it.run)}</a>.</p>)}
      <div class="block">
        <Read answer={detail}>{({ report }) => <ByRule run={run} dag={dag} byRule={report?.dlq?.byRule ?? {}} />}</Read>
      </div>
      <RejectedRows run={run} rule={rule} dag={dag} names={nodeNames(dag, detail.data?.report)} />
    </>
  );
}

/** The number of rules whose open rows are counted. */
const ASKED = 12;

function ByRule({ run, dag, byRule }: { run: Run; dag: Dag | undefined; byRule: Readonly<Record<string, number>> }) {
  const chosen = address.value.query.get("rule");
  const rules = Object.entries(byRule).sort(([, a], [, b]) => b - a);
  const counted = useAnswers<Groups>(rules.slice(0, ASKED).map(([rule]) => ofRun(run, rule)));
  const most = rules[0]?.[1] ?? 0;
  return (
    <Section title="By rule" aside="a row can violate several rules">
      <Table head={<tr><th>Rule</th><th class="num">Open</th><th class="num wide">Rejected</th><th class="wide"><span class="unseen">Share</span></th><th>Expected</th><th class="wide">Contract</th></tr>}>
        {rules.map(([rule, broken], i) => {
          const open = counted[i]?.data?.groups.find((it) => it.name === run.run)?.open;
          const contract = dag?.contracts.find((it) => it.rules.some(({ id }) => id === rule));
          const said = contract?.rules.find(({ id }) => id === rule);
          return (
            <tr key={rule} aria-selected={rule === chosen}>
              <td class="code"><a href={here({ rule: rule === chosen ? null : rule, open: null })}>{plain(rule)}</a></td>
              <td class={`num ${open === 0 ? "zero" : "is-wrong"}`}>{count(open)}</td>
              <td class="num wide">{count(broken)}</td>
              <td class="wide"><Fates open={open ?? 0} settled={broken - (open ?? 0)} most={most} /></td>
              <td class="cause">{said ? meaning(said) : ""}</td>
              <td class="wide">{contract && <a href={to(["contracts", contract.id], { version: contract.version })}>{plain(contract.id)} {contract.version}</a>}</td>
            </tr>
          );
        })}
      </Table>
    </Section>
  );
}
