import { describe, expect, it } from "vitest";
import { hours, needs, pipelines, rejectsMore, since, state, usual, usualMillis, waiting, withRuns } from "../../src/judge";
import type { Notice, Run } from "../../src/model";

const NOW = Date.parse("2026-12-20T12:00:00Z");
let made = 0;

function run(status: Run["status"], quarantined = 0, scenario = "Daily", age = 0): Run {
  const rows = { read: 100, written: 100 - quarantined, quarantined, filtered: 0 };
  return { run: `r${made++}`, herd: "lake", scenario, dag: "d", status, started: new Date(NOW - age).toISOString(), rows, millis: 5, partition: null, parent: null, purpose: "data", deployment: null, trigger: "manual", user: null };
}

function notice(kind: Notice["kind"], of: Run | null, acknowledged = false): Notice {
  return { key: `n${made++}`, kind, herd: "lake", about: "daily", run: of?.run ?? "", text: "late", at: "", last: "", count: 1, pending: {}, deliveries: [], resolved: false, commands: [], acknowledged };
}

const shapes = (runs: Run[], notices: Notice[] = []) => needs(pipelines(runs), notices).map((it) => it.state.shape);

it("a pipeline that is not among the latest runs keeps its own", () => {
  const [old, newer, newest] = [run("failed", 0, "Rare"), run("held"), run("completed")];
  const all = withRuns(pipelines([newest, old]), [newest, newer]);
  expect(all.map((it) => it.runs)).toEqual([[newest, newer], [old]]);
});

it("a pending run needs attention only if it waits for approval", () => {
  const [queued, asking] = [run("pending"), run("pending")];
  const found = needs(pipelines([run("failed", 0, "Other"), queued, asking]), [], new Map(), [asking.run]);
  expect(found.map((it) => it.state.word)).toEqual(["Approval", "Failed"]);
  expect(found[0]?.run).toBe(asking);
});

describe("what is usual", () => {
  it("is the middle of the completed runs before", () => {
    const runs = [run("completed", 50), run("failed", 99), run("completed", 3), run("completed", 1), run("completed", 2)];
    expect(usual(runs, runs[0] as Run)).toBe(2);
    expect(usual(runs, runs[4] as Run)).toBeNull();
  });

  it("is not what replays of a few rows had", () => {
    const runs = [run("completed", 50), { ...run("completed", 0), purpose: "replay" as const }, run("completed", 40)];
    expect(usual(runs, runs[0] as Run)).toBe(40);
  });

  it("is how long completed runs of a pipeline take, not others", () => {
    const took = (millis: number, status: Run["status"] = "completed", scenario = "Daily") => ({ ...run(status, 0, scenario), millis });
    expect(usualMillis([took(900, "failed"), took(30), took(10), took(7, "completed", "B"), took(20)], { herd: "lake", scenario: "Daily" })).toBe(20);
    expect(usualMillis([], { herd: "lake", scenario: "Daily" })).toBeNull();
  });

  it("is exceeded by more than twice as many, and by any row of a first run", () => {
    const of = (...rejected: number[]) => {
      const runs = rejected.map((it) => run("completed", it));
      return rejectsMore(runs, runs[0] as Run);
    };
    expect([of(4, 2), of(5, 2), of(1), of(0), of(1, 0)]).toEqual([false, true, true, false, true]);
  });
});

describe("what needs a person", () => {
  it("is nothing while all runs complete as ever", () => {
    expect(shapes([run("completed"), run("failed"), run("running", 0, "Other")])).toEqual([]);
  });

  it("begins with what they alone can release", () => {
    expect(shapes([run("failed", 0, "A"), run("completed", 9, "B"), run("held", 0, "C")], [notice("late", null)])).toEqual(["held", "rejected", "failed", "late"]);
  });

  it("is told once, and not again when somebody has seen it", () => {
    const held = run("held");
    expect(shapes([held], [notice("held", held), notice("late", null, true), notice("recovered", null)])).toEqual(["held"]);
  });

  it("has no rejected rows in it once all are settled, whoever refused them", () => {
    const first = run("completed", 9);
    const again = { ...run("completed", 1), purpose: "replay" as const, parent: first.run };
    const of = (open: Record<string, number>) => needs(pipelines([again, first]), [], new Map(Object.entries(open))).map((it) => it.run?.run);
    expect(of({ [first.run]: 4, [again.run]: 1 })).toEqual([first.run]);
    expect(of({ [first.run]: 0, [again.run]: 1 })).toEqual([again.run]);
    expect(of({ [first.run]: 0, [again.run]: 0 })).toEqual([]);
  });

  it("omits an alert about rejected rows once they are resolved", () => {
    const earlier = run("completed", 1);
    const of = (open: number, count = 1) => needs(pipelines([run("completed"), earlier]), [{ ...notice("rejected", earlier), count }], new Map([[earlier.run, open]])).map((it) => it.state.shape);
    expect([of(1), of(0), of(0, 2)]).toEqual([["rejected"], [], ["rejected"]]);
  });

  it("takes rows that are not kept for rows that wait", () => {
    const group = { name: "a", rows: 5, open: 2, replayed: 3, discarded: 0, superseded: 0, since: null, runs: ["a"], pipelines: [], herds: [] };
    expect([...waiting({ by: "run", groups: [group], rows: 5, open: 2, gone: [{ run: "b", rows: 7 }] })]).toEqual([["a", 2], ["b", 7]]);
  });

  it("forgets a failure that a later run made good, but not a cancelled one", () => {
    expect(shapes([run("completed"), run("failed")])).toEqual([]);
    expect(shapes([run("cancelled"), run("failed")])).toEqual(["failed"]);
  });
});

describe("runs", () => {
  it("are of one pipeline if herd and scenario are the same", () => {
    const runs = [run("completed", 0, "A"), run("completed", 0, "B"), run("failed", 0, "A"), { ...run("failed", 0, "A"), herd: "other" }];
    expect(pipelines(runs).map((it) => [it.herd, it.name, it.runs.length, it.runs[0]?.status])).toEqual([["lake", "A", 2, "completed"], ["lake", "B", 1, "completed"], ["other", "A", 1, "failed"]]);
  });

  it("work as long as the server has no other word", () => {
    expect([state("planned").word, state("some-later-state").word, state("held").tone]).toEqual(["Running", "Running", "waits"]);
  });

  it("are counted by the hour of the last day", () => {
    const HOUR = 3_600_000;
    const runs = [run("completed"), run("failed", 0, "A", HOUR), run("completed", 0, "A", 23 * HOUR), run("completed", 0, "A", 30 * HOUR)];
    const day = hours(runs, NOW);
    expect([day.length, day[23]?.all, day[22]?.failed, day[0]?.all, since(runs, NOW - 24 * HOUR).length]).toEqual([24, 1, 1, 1, 3]);
  });
});
