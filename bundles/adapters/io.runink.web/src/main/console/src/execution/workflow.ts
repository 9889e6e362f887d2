import { state, type State } from "../judge";
import type { Schemas } from "../model";
import { capital, plain } from "../text";

type Scenario = Schemas["WorkflowScenario"];

/** The run status whose mark each state of a scenario without a run uses. */
const MARKS: Readonly<Record<string, string>> = { waiting: "pending", skipped: "cancelled", blocked: "cancelled", unknown: "failed" };

/** The states that need attention, most urgent first. */
const URGENCY = ["failed", "unknown", "held", "running"];

export function scenarioState(name: string): State {
  const mark = MARKS[name];
  return mark ? { ...state(mark), word: capital(name) } : state(name);
}

export function scenarioName({ scenario, row, values }: Scenario): string {
  return plain(row === null ? scenario : `${scenario}: ${Object.values(values).join(", ")}`);
}

/** Returns the most urgent part of the named scenario, or of the workflow. With `@each`, only the rows have runs. */
export function selectedScenario(all: readonly Scenario[], name: string | null): Scenario | undefined {
  const candidates = all.filter((it) => name === null || it.scenario === name);
  for (const wanted of URGENCY) {
    const found = candidates.filter((it) => it.state === wanted);
    if (found.length > 0) return found.find((it) => it.run !== null) ?? found[0];
  }
  return name === null ? undefined : candidates[0];
}
