import { address, settle, to } from "../address";
import { useAnswer, usePolling } from "../api";
import { Diagram } from "../diagram/diagram";
import type { RunDetail, Schemas } from "../model";
import { Section } from "../parts/frame";
import { StateMark } from "../parts/marks";
import { Message, None, Read } from "../parts/say";
import { brief, count, rows } from "../text";
import { Output } from "./output";
import { Problems } from "./problems";
import { failedSteps } from "./steps";
import { scenarioName, scenarioState, selectedScenario } from "./workflow";

type Scenario = Schemas["WorkflowScenario"];

/** Shows the scenarios of a workflow, and the details of the selected one. */
export function WorkflowGraph({ scenarios }: { scenarios: readonly Scenario[] }) {
  const selected = selectedScenario(scenarios, address.value.query.get("scenario"));
  const nodes = scenarios.filter((it) => it.row === null).map((it) => {
    const state = scenarioState(it.state);
    const each = scenarios.filter((other) => other.scenario === it.scenario && other.row !== null);
    return {
      id: it.scenario, label: it.scenario, rounded: true, state,
      detail: it.state === "completed" && it.rows?.quarantined ? `${count(it.rows.written)} written, ${count(it.rows.quarantined)} rejected` : it.state === "completed" && it.rows?.written ? `${rows(it.rows.written)} written` : state.word,
      badge: each.length > 0 ? `${count(each.filter((row) => row.state === "completed").length)} of ${count(each.length)}` : undefined,
    };
  });
  const edges = scenarios.flatMap((it) => it.requires.map(({ scenario, on }) => ({ from: scenario, to: it.scenario, dashed: on !== "success" })));
  return (
    <div class="block workflow-graph">
      <Diagram label="Graph of the scenarios" nodes={nodes} edges={edges} selected={selected?.scenario} onSelect={(scenario) => settle({ scenario, step: null })} />
      {selected && <Selected key={selected.run} scenario={selected} />}
    </div>
  );
}

/** Shows the progress, error and output of a scenario's latest run, or why it has no run. */
function Selected({ scenario }: { scenario: Scenario }) {
  const path = scenario.run && `runs/${encodeURIComponent(scenario.run)}`;
  const answer = useAnswer<RunDetail>(path);
  usePolling(path, scenario.state === "running");
  const progress = answer.data?.progress;
  const summary = progress?.steps.length ? `${rows(progress.read)} read, ${count(progress.written)} written` : scenario.reason || `starts ${scenario.starts}`;
  return (
    <Section title={scenarioName(scenario)} aside={scenario.run && <a href={to(["runs", scenario.run])}>Open run {brief(scenario.run)}</a>}>
      {!answer.data?.report?.problems.length && <None><StateMark state={scenarioState(scenario.state)} />: <Message text={summary} /></None>}
      {path && <Read answer={answer}>{(run) => <><Problems run={run} /><Output run={run} failed={failedSteps(run, undefined)} /></>}</Read>}
    </Section>
  );
}
