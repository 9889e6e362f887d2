import { address, go, here, to } from "../address";
import { query, useAnswer, useAnswers } from "../api";
import { herd, usePipelines } from "../herd";
import { graphLink, useDatasets } from "../lineage/datasets";
import { FileName } from "../lineage/name";
import type { Contract, Dag, Rule, Schemas } from "../model";
import { Head, Section } from "../parts/frame";
import { InHerd } from "../parts/herd";
import { Mark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { meaning, summary, typeName } from "../rules";
import { file, many, plain } from "../text";
import { moment, zone } from "../time";
import { Arrived } from "./drift";
import { Breaks } from "./evolution";
import { RulesOverRuns } from "./kept";

/** Every contract that was compiled, with the pipelines that use it. */
export function Contracts() {
  const answer = useAnswer<Schemas["ContractList"]>(query("contracts", { herd: herd() }));
  // Environments share a DAG, so only the pipeline identifies the herd.
  const all = usePipelines().data?.pipelines ?? [];
  const dags = useAnswers<Dag>(all.map((it) => `dags/${encodeURIComponent(it.dag)}`), true).flatMap((it, i) => (it.data ? [{ ...it.data, herd: all[i]?.herd }] : []));
  return (
    <Read answer={answer}>
      {({ contracts }) => (
        <>
          <Head title={many(contracts.length, "contract")} facts={<span>latest versions, times in {zone.value}</span>} command={["runi", "contract", "list"]} />
          <div class="block">
            {contracts.length === 0 ? <None>No contracts yet. A contract is recorded when a scenario that uses it is compiled.</None> : (
              <Table head={<tr><th>Contract</th><th>Version</th><th class="num wide">Recorded</th><th class="wide">Owner</th><th class="num wide">Columns</th><th class="num wide">Rules</th><th class="wide">Personal data</th><th class="grow">Used by</th></tr>}>
                {contracts.map((it) => {
                  const users = dags.filter((dag) => dag.herd === it.herd && dag.contracts.some(({ id }) => id === it.id));
                  const known = users.flatMap((dag) => dag.contracts).find(({ id, version }) => id === it.id && version === it.version);
                  const names = [...new Set(users.map((dag) => plain(dag.scenario)))].join(", ");
                  return (
                    <tr key={`${it.herd}/${it.id}`}>
                      <td><a href={to(["contracts", it.id], { herd: it.herd })}>{plain(it.id)}</a><InHerd of={it} /></td><td>{it.version}</td><td class="num wide">{recorded(it)}</td><td class="wide second">{known ? plain(known.owner) : ""}</td>
                      <td class="num wide">{known?.fields.length ?? "–"}</td><td class="num wide">{known?.rules.length ?? "–"}</td>
                      <td class="wide">{known?.fields.filter((field) => field.pii).map((field) => plain(field.name)).join(", ") || <span class="zero">–</span>}</td>
                      <td class="name" title={names}>{names || <span class="quiet">no pipeline</span>}</td>
                    </tr>
                  );
                })}
              </Table>
            )}
          </div>
        </>
      )}
    </Read>
  );
}

type Version = Schemas["ContractVersion"];

/** The time is unknown for versions that an early release recorded. */
function recorded(it: Version): string {
  return it.recorded === null ? "–" : moment(Date.parse(it.recorded));
}

/** Shows one contract: its guarantees, and its changes since another version. */
export function ContractPage({ path: [, id = ""] }: { path: readonly string[] }) {
  const base = `contracts/${encodeURIComponent(id)}`;
  const history = useAnswer<Schemas["ContractHistory"]>(query(base, { herd: herd() }));
  return (
    <Read answer={history}>
      {({ versions: all }) => {
        const settings = address.value.query;
        const chosen = all.find((it) => it.version === settings.get("version")) ?? all.at(-1);
        // Each herd has its own history of a contract.
        const versions = all.filter((it) => it.herd === chosen?.herd);
        const before = versions[versions.findIndex((it) => it === chosen) - 1];
        const other = versions.find((it) => it.version === settings.get("with")) ?? before;
        return chosen ? <One id={id} chosen={chosen} other={other ?? null} versions={versions} /> : <None>No version of this contract is visible to you.</None>;
      }}
    </Read>
  );
}

function One({ id, chosen, other, versions }: { id: string; chosen: Version; other: Version | null; versions: readonly Version[] }) {
  const path = (it: Version) => query(`contracts/${encodeURIComponent(id)}/versions/${encodeURIComponent(it.version)}`, { herd: it.herd });
  const answer = useAnswer<Schemas["ContractDetail"]>(path(chosen), true);
  const older = useAnswer<Schemas["ContractDetail"]>(other && path(other), true).data?.contract;
  // Written datasets come first, because their columns have sources.
  const datasets = (useDatasets().data?.datasets ?? []).filter((it) => it.herd === chosen.herd && it.contract === id).sort((a, b) => b.writers.length - a.writers.length);
  const column = (name: string) => {
    const dataset = datasets.find(({ columns }) => columns.some((it) => it.name === name));
    return dataset ? <a href={graphLink(dataset.uri, name)} title={`Show lineage in ${file(dataset.uri)}`}>{plain(name)}</a> : plain(name);
  };
  return (
    <>
      <Head title={id} herd={chosen.herd} which={chosen.version} facts={<span>recorded {recorded(chosen)} {zone.value}</span>} command={["runi", "contract", "show", `${id}@${chosen.version}`]}>
        {versions.length > 1 && (
          <form class="fields" onSubmit={(it) => it.preventDefault()}>
            <label>Version<select value={chosen.version} onChange={(it) => go(here({ version: it.currentTarget.value, with: null }))}>{versions.map((it) => <option key={it.version}>{it.version}</option>)}</select></label>
            <label>Compared with<select value={other?.version ?? ""} onChange={(it) => go(here({ with: it.currentTarget.value }))}>{versions.filter((it) => it !== chosen).map((it) => <option key={it.version}>{it.version}</option>)}</select></label>
          </form>
        )}
      </Head>
      <Read answer={answer}>
        {({ contract }) => (
          <div class="sheet">
            <div>
              {older && other && <Changes from={older} to={contract} />}
              {other && <Breaks id={id} version={chosen.version} older={other.version} of={chosen.herd} />}
              <Section title="Columns and rules">
                <Table head={<tr><th>Column</th><th>Type</th><th class="wide">Personal data</th><th class="grow">Rules</th></tr>}>
                  {contract.fields.map((it) => (
                    <tr key={it.name}>
                      <td class="code">{column(it.name)}</td><td class="second">{typeName(it.type)}</td>
                      <td class="wide">{it.masking ? `masked: ${it.masking.toLowerCase()}` : it.pii ? "yes" : <span class="zero">–</span>}</td>
                      <td class="cause">{contract.rules.filter((rule) => rule.columns.includes(it.name) && rule.kind !== "type").map((rule) => <Said key={rule.id} rule={rule} />)}</td>
                    </tr>
                  ))}
                </Table>
              </Section>
              {contract.rules.some((it) => it.columns.length === 0) && <Section title="Dataset rules"><Table>{contract.rules.filter((it) => it.columns.length === 0).map((it) => <tr key={it.id}><td class="code">{plain(it.id)}</td><td class="cause">{meaning(it)}</td><td class="second">{action(it)}</td></tr>)}</Table></Section>}
              <Users contract={contract} herd={chosen.herd} />
            </div>
            <aside class="notes">
              <Section title="Metadata"><dl class="pairs"><dt>Owner</dt><dd>{plain(contract.owner)}</dd><dt>Key</dt><dd>{contract.key.map(plain).join(", ") || "none"}</dd></dl></Section>
              {datasets.length > 0 && <Section title="Datasets"><Table>{datasets.map(({ uri }) => <tr key={uri}><td class="name" title={plain(uri)}><a href={graphLink(uri)}><FileName of={uri} /></a></td></tr>)}</Table></Section>}
              <Section title="Versions" aside={<a href={to(["compliance", "contract"], { id })}>Change history</a>}><Table>{[...versions].reverse().map((it) => <tr key={it.version}><td class="name"><a href={here({ version: it.version, with: null })}>{it.version}</a></td><td class="num quiet">{recorded(it)}</td></tr>)}</Table></Section>
            </aside>
          </div>
        )}
      </Read>
    </>
  );
}

/** The number of pipelines whose rule violations are shown. */
const SHOWN = 3;

/** The number of DAGs that are searched for uses of a contract. */
const DAGS = 60;

function Users({ contract, herd: of }: { contract: Contract; herd: string }) {
  const all = (usePipelines().data?.pipelines ?? []).filter((it) => it.herd === of).slice(0, DAGS);
  const dags = useAnswers<Dag>(all.map((it) => `dags/${encodeURIComponent(it.dag)}`), true);
  const users = all.flatMap((pipeline, i) => (dags[i]?.data?.contracts.some((it) => it.id === contract.id) ? [{ pipeline, dag: dags[i].data }] : []));
  return (
    <>
      <Arrived contract={contract} herd={of} users={users} />
      {users.slice(0, SHOWN).map(({ pipeline: it }) => <RulesOverRuns key={`${it.herd}/${it.name}`} contract={contract} pipeline={it} />)}
    </>
  );
}

function action(rule: Rule): string {
  return rule.action.toLowerCase().replaceAll("_", "-");
}

function Said({ rule }: { rule: Rule }) {
  return <span class="each" title={`${plain(rule.id)}; on violation: ${action(rule)}`}>{summary(rule)}</span>;
}

/** Lists the semantic changes between two versions. */
export function changes(from: Contract, to: Contract): { text: string; stricter: boolean }[] {
  const found: { text: string; stricter: boolean }[] = [];
  const fields = new Map(from.fields.map((it) => [it.name, it]));
  for (const field of to.fields) {
    const old = fields.get(field.name);
    fields.delete(field.name);
    if (!old) found.push({ text: `${field.name} added as ${typeName(field.type)}`, stricter: false });
    else if (typeName(old.type) !== typeName(field.type)) found.push({ text: `${field.name} changed from ${typeName(old.type)} to ${typeName(field.type)}`, stricter: true });
    if (old && old.masking !== field.masking) found.push({ text: `${field.name} is ${field.masking ? `masked: ${field.masking.toLowerCase()}` : "no longer masked"}`, stricter: false });
  }
  for (const name of fields.keys()) found.push({ text: `${name} removed`, stricter: true });
  const rules = new Map(from.rules.map((it) => [it.id, it]));
  for (const rule of to.rules) {
    const old = rules.get(rule.id);
    rules.delete(rule.id);
    if (rule.kind === "type") continue;
    if (!old) found.push({ text: `new rule ${rule.id}: ${meaning(rule)}`, stricter: true });
    else if (meaning(old) !== meaning(rule)) found.push({ text: `${rule.id} changed from “${meaning(old)}” to “${meaning(rule)}”`, stricter: true });
    else if (old.action !== rule.action) found.push({ text: `${rule.id}, on violation: ${action(rule)}, was ${action(old)}`, stricter: false });
  }
  for (const rule of rules.values()) if (rule.kind !== "type") found.push({ text: `rule ${rule.id} removed`, stricter: false });
  return found;
}

function Changes({ from, to: now }: { from: Contract; to: Contract }) {
  const all = changes(from, now);
  return (
    <Section title={`Changes since ${from.version}`} aside={all.some((it) => it.stricter) ? "marked changes may reject rows or break consumers" : undefined}>
      {all.length === 0 ? <None>No semantic changes.</None> : <Table>{all.map((it) => <tr key={it.text}><td>{it.stricter && <span class="is-waits"><Mark shape="rejected" label="potentially breaking" /></span>}</td><td class="cause">{plain(it.text)}</td></tr>)}</Table>}
    </Section>
  );
}
