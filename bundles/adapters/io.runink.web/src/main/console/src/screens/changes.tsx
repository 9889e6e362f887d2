import { address, go, here, to } from "../address";
import { query, useAnswer } from "../api";
import { herd } from "../herd";
import type { Schemas } from "../model";
import { Evidence } from "../parts/evidence";
import { Head, Section } from "../parts/frame";
import { InHerd } from "../parts/herd";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { many, plain } from "../text";
import { moment, zone } from "../time";
import { forbidden, Questions } from "./questions";

type Change = Schemas["ContractRollout"];

/** Shows who changed a contract, who deployed or ran the change, and whether it was tested. */
export function Changes() {
  const id = address.value.query.get("id") ?? "";
  const no = forbidden("Search the decision log", "log.read");
  const known = useAnswer<Schemas["ContractList"]>(query("contracts", { herd: herd() })).data?.contracts ?? [];
  const answer = useAnswer<Schemas["ContractChangeReport"]>(id && !no ? `compliance/changes/${encodeURIComponent(id)}` : null, true);
  const alone = answer.data?.changes.filter((it) => it.pipeline !== "" && !it.twoPersons).length ?? 0;
  return (
    <>
      <Head
        title={id && answer.data ? (alone === 0 ? `Every change to ${plain(id)} involved two people` : `${many(alone, "change")} to ${plain(id)} involved only one person`) : "Contract changes"}
        facts={<Questions at="contract" />}
        command={["runi", "compliance", "changes", id || "CONTRACT"]}
      >
        <form class="fields" onSubmit={(it) => it.preventDefault()}>
          <label>Contract<select value={id} onChange={(it) => go(here({ id: it.currentTarget.value }))}><option value="">Select a contract</option>{[...new Set([...(id ? [id] : []), ...known.map((it) => it.id)])].map((it) => <option key={it} value={it}>{plain(it)}</option>)}</select></label>
        </form>
      </Head>
      {no && <p class="quiet asked">{no}</p>}
      {id && !no && (
        <div class="block"><Section title="Version rollouts" aside={<Evidence of={answer.data} name={`changes-${id}`} />}>
          <Read answer={answer}>{({ changes }) => changes.length === 0 ? <None>No changes.</None> : (
            <Table head={<tr><th>Version</th><th class="num wide">Recorded, {zone.value}</th><th>Recorded by</th><th class="grow">Pipeline</th><th class="wide">Tests</th><th class="num wide">First run</th><th>Started by</th><th class="wide">Last run</th></tr>}>
              <Rows items={changes} columns={8} row={(it, i) => (
                <tr key={i}>
                  <td><a href={to(["contracts", id], { version: it.version, herd: it.herd })}>{plain(it.version)}</a></td><td class="num wide">{when(it.recorded)}</td><td class="code id">{people(it.recordedBy)}</td>
                  <td class="name">{it.pipeline ? <a href={to(["pipelines", it.herd, it.pipeline])}>{plain(it.pipeline)}</a> : <span class="quiet">none yet</span>}<InHerd of={it} /></td>
                  <td class="wide"><Tests of={it.tests} /></td>
                  <td class="num wide">{when(it.started)}</td><td class={`code id ${it.pipeline && !it.twoPersons ? "is-waits" : ""}`}>{people(it.startedBy)}</td><td class="wide">{it.outcome || <span class="zero">–</span>}</td>
                </tr>
              )} />
            </Table>
          )}</Read>
        </Section></div>
      )}
    </>
  );
}

function Tests({ of }: { of: NonNullable<Change["tests"]> }) {
  if (of.length === 0) return <span class="quiet">none known</span>;
  const bad = of.filter((it) => it.status !== "same");
  return <span class={bad.length > 0 ? "is-wrong" : ""} title={plain(of.map((it) => `${it.golden}: ${it.status}`).join(", "))}>{bad.length > 0 ? `${bad[0]?.status ?? ""}: ${plain(bad[0]?.golden ?? "")}` : many(of.length, "golden test")}</span>;
}

function when(at: string | null) {
  return at ? <time dateTime={at}>{moment(Date.parse(at))}</time> : "–";
}

function people(who: readonly string[]): string {
  return who.map(plain).join(", ") || "–";
}
