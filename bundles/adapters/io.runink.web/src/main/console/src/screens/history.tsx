import { here, to } from "../address";
import { query, useAnswers } from "../api";
import { kept } from "../compare";
import { useRunsOf } from "../herd";
import type { Column, Run, RunDetail, Schemas } from "../model";
import { Trend } from "../parts/bars";
import { Section } from "../parts/frame";
import { None, Waiting } from "../parts/say";
import { Table } from "../parts/table";
import { cell, count, many, percent, plain } from "../text";
import { moment } from "../time";

/** The number of runs in a history. Each profile reads the run's whole output file. */
const RUNS = 6;

interface Profile {
  readonly run: Run;
  readonly columns: ReadonlyMap<string, Column>;
}

/** Shows the column profiles of an output in earlier runs whose files still exist. */
export function History({ run, output }: { run: RunDetail; output: string }) {
  const runs = useRunsOf(run, { status: "completed" });
  const same = runs.filter((it) => it.started <= run.started).slice(0, 2 * RUNS);
  const later = runs.filter((it) => it.started > run.started).slice(-RUNS);
  const all = [...later, ...same];
  const details = useAnswers<RunDetail>(all.map((it) => `runs/${encodeURIComponent(it.run)}`), true);
  const files = details.flatMap((it) => (it.data?.report?.outputs ?? []).filter(({ name }) => name === output).map(({ uri }) => ({ run: it.data?.run ?? "", uri })));
  const known = details.every((it) => it.data ?? it.problem);
  const left = new Set(known ? kept(files) : []);
  const chosen = same.filter((it) => left.has(it.run)).slice(0, RUNS).reverse();
  const answers = useAnswers<Schemas["DatasetProfile"]>(chosen.map((it) => query(`runs/${encodeURIComponent(it.run)}/rows`, { output, profile: "true" })), true);
  const profiles = chosen.flatMap((it, i): Profile[] => (answers[i]?.data ? [{ run: it, columns: new Map(answers[i].data.columns.map((of) => [of.name, of])) }] : []));
  const waits = !known || answers.some((it) => !it.data && !it.problem);
  const first = profiles[0]?.run;
  return (
    <Section id="history" title={profiles.length > 1 && first ? `Columns of ${plain(output)} in ${many(profiles.length, "run")} since ${moment(Date.parse(first.started))}` : `Columns of ${plain(output)} across recent runs`} aside={<a href={here({ history: null })}>Close</a>}>
      {waits ? <Waiting /> : profiles.length < 2 ? (
        <None>Only one of the last {many(same.length, "run")} still has its output, because each run replaces the previous output. Runs for a <a href={to(["schedule"])}>partition</a> retain their output.</None>
      ) : <Columns profiles={profiles} />}
    </Section>
  );
}

function Columns({ profiles }: { profiles: readonly Profile[] }) {
  const names = [...new Set(profiles.flatMap((it) => [...it.columns.keys()]))];
  const last = profiles.at(-1);
  const missing = (it: Column | undefined) => (it && it.rows > 0 ? (it.rows - it.present) / it.rows : 0);
  const says = (write: (it: Column | undefined) => string, name: string) => profiles.map((it) => `${moment(Date.parse(it.run.started))}: ${write(it.columns.get(name))}`).join(", ");
  const share = (it: Column | undefined) => (it ? percent(it.rows - it.present, it.rows) : "no such column");
  const different = (it: Column | undefined) => (it ? (it.distinct < 0 ? "very many" : count(it.distinct)) : "no such column");
  return (
    <Table head={<tr><th>Column</th><th colSpan={2}>Missing</th><th colSpan={2}>Distinct values</th><th class="wide grow">Range</th></tr>}>
      {names.map((name) => {
        const now = last?.columns.get(name);
        const of = profiles.map((it) => it.columns.get(name));
        return (
          <tr key={name}>
            <td class="code" title={plain(name)}>{plain(name)}</td>
            <td><Trend values={of.map(missing)} most={0.05} says={says(share, name)} /></td><td class="num">{share(now)}</td>
            <td><Trend values={of.map((it) => Math.max(0, it?.distinct ?? 0))} says={says(different, name)} /></td><td class="num">{different(now)}</td>
            <td class="wide name" title={now && `${cell(now.least)} to ${cell(now.most)}`}>{now && (now.least || now.most) ? `${cell(now.least)} to ${cell(now.most)}` : <span class="zero">–</span>}</td>
          </tr>
        );
      })}
    </Table>
  );
}
