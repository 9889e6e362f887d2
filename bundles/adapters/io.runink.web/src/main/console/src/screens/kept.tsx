import { to } from "../address";
import { useAnswers } from "../api";
import { ended, type Pipeline } from "../judge";
import type { Contract, RunDetail } from "../model";
import { Trend } from "../parts/bars";
import { Section } from "../parts/frame";
import { InHerd } from "../parts/herd";
import { Table } from "../parts/table";
import { meaning } from "../rules";
import { count, many, plain } from "../text";
import { moment } from "../time";

/** The number of runs that are shown side by side. */
const RUNS = 14;

/** Shows the violations of each contract rule over the runs of a pipeline. */
export function RulesOverRuns({ contract, pipeline }: { contract: Contract; pipeline: Pipeline }) {
  const latest = pipeline.runs.filter((it) => ended(it.status) || it.status === "held").slice(0, RUNS).reverse();
  const details = useAnswers<RunDetail>(latest.map((it) => `runs/${encodeURIComponent(it.run)}`), true);
  const known = latest.flatMap((run, i) => (details[i]?.data?.report ? [{ run, rules: details[i].data.report.rules }] : []));
  const rules = contract.rules.filter((it) => it.kind !== "type");
  // Wait for all reports, because partial counts would show a false trend.
  if (details.some((it) => !it.data && !it.problem) || known.length === 0 || rules.length === 0) return null;
  return (
    <Section title="Rule violations" aside={<>{many(known.length, "run")} of <a href={to(["pipelines", pipeline.herd, pipeline.name])}>{plain(pipeline.name)}</a><InHerd of={pipeline} /></>}>
      <Table head={<tr><th>Rule</th><th class="wide grow">Condition</th><th class="wide">On violation</th><th>Trend</th><th class="num">Last</th></tr>}>
        {rules.map((rule) => {
          const values = known.map(({ rules: broken }) => broken.filter((it) => it.rule === rule.id).reduce((sum, it) => sum + it.rows, 0));
          const last = values.at(-1) ?? 0;
          return (
            <tr key={rule.id}>
              <td class="code">{plain(rule.id)}</td>
              <td class="wide cause">{meaning(rule)}</td>
              <td class="wide second">{rule.action.toLowerCase().replaceAll("_", "-")}</td>
              <td><Trend values={values} says={known.map(({ run }, i) => `${moment(Date.parse(run.started))}: ${count(values[i])}`).join(", ")} /></td>
              <td class={`num ${last > 0 ? "is-wrong" : "zero"}`}>{count(last)}</td>
            </tr>
          );
        })}
      </Table>
    </Section>
  );
}
