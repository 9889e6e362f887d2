import { to } from "../address";
import { useAnswer } from "../api";
import { ours, useRuns } from "../herd";
import { me } from "../me";
import type { ClusterNode, Schemas } from "../model";
import { condition, headline, occupation, offers, working } from "../nodes";
import { Deeds, refusal } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { StateMark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { brief, bytes, count, many, percent, plain } from "../text";
import { moment, zone } from "../time";
import { Engines } from "./engines";
import { Runtimes } from "./runtimes";
import { JoinTokens } from "./tokens";

/** Shows nodes, running processes, and runs that wait for capacity. */
export function Cluster() {
  const answer = useAnswer<Schemas["BarnStatus"]>("barn");
  const nodes = useAnswer<Schemas["NodeList"]>("nodes");
  const slices = (useAnswer<Schemas["SliceList"]>("slices").data?.slices ?? []).filter((it) => !it.herd || ours(it));
  const waiting = (useRuns({ status: "pending" }).data?.runs ?? []).toReversed();
  const administrator = me.value !== null && refusal("Join tokens", "node.write", "*") === null;
  return (
    <Read answer={answer}>
      {({ barn, files }) => (
        <>
          <Head title={barn.state !== "ready" ? `Not ready: ${barn.reason ?? barn.state}` : nodes.data ? headline(nodes.data.members) : `${many(barn.members.length, "node")}, ready`} facts={<span>{occupation(slices)}, {many(waiting.length, "run")} waiting for capacity</span>} command={["runi", "nodes", "list"]} />
          <div class="sheet">
            <div>
              <Section title="Nodes" aside="a run is placed on a node with free capacity and access to its files"><Read answer={nodes}>{({ members }) => <Nodes all={members} />}</Read></Section>
              {nodes.data && barn.members.some((it) => it.address !== "") && <Workers restricted={nodes.data.restrictedWorkers} />}
              {files && <Files of={files} />}
              {administrator && barn.members.some((it) => it.address !== "") && <JoinTokens />}
              <Engines />
              <Runtimes />
              <Section title="Slices" aside="isolated processes on this node, each serving one run at a time">
                {slices.length === 0 ? <None>No slices are running. Slices start when a run starts.</None> : (
                  <Table head={<tr><th>Slice</th><th>State</th><th class="wide">Herd</th><th class="wide">Part</th><th>Run</th><th class="wide">Isolation</th><th class="num wide">Claims</th><th class="num wide">Memory</th></tr>}>
                    {slices.map((it) => (
                      <tr key={it.name}>
                        <td class="name">{plain(it.name)}</td><td>{it.state.toLowerCase()}</td><td class="wide">{plain(it.herd)}</td><td class="wide">{it.slice ? plain(it.slice) : "–"}</td><td>{it.run ? <a class="code" href={to(["runs", it.run])}>{brief(it.run)}</a> : "–"}</td><td class="wide">{it.isolation.toLowerCase()}</td><td class="num wide">{it.claims}</td>
                        <td class="num wide">{it.usage?.memoryBytes ? bytes(it.usage.memoryBytes) : "–"}{it.limits.memoryBytes ? ` of ${bytes(it.limits.memoryBytes)}` : ""}</td>
                      </tr>
                    ))}
                  </Table>
                )}
              </Section>
              <Section title="Waiting for capacity" aside="oldest first">
                {waiting.length === 0 ? <None>No runs are waiting.</None> : <Table>{waiting.map((it) => <tr key={it.run}><td class="name"><a href={to(["runs", it.run])}>{plain(it.scenario)}</a></td><td class="second">{plain(it.herd)}</td></tr>)}</Table>}
              </Section>
            </div>
            <aside class="notes">
              <Section title="Raft members"><Table>{barn.members.map((it) => <tr key={it.name}><td class="name">{plain(it.name)} <span class="quiet">{plain(it.address)}</span></td><td class="num">{it.role}</td></tr>)}</Table></Section>
              <Section title="State"><dl class="pairs"><dt>Revision</dt><dd>{count(barn.revision)}</dd><dt>This node</dt><dd>{plain(barn.node)}</dd></dl></Section>
            </aside>
          </div>
        </>
      )}
    </Read>
  );
}

function Nodes({ all }: { all: readonly ClusterNode[] }) {
  return (
    <Table head={<tr><th>Node</th><th>Status</th><th class="num">Runs</th><th class="num wide">CPU</th><th class="num wide">Memory</th><th class="wide">Labels</th></tr>}>
      {all.map((it) => (
        <tr key={it.name}>
          <td class="name"><a href={to(["cluster", it.name])}>{plain(it.name)}</a></td><td><Condition it={it} /></td><td class={`num ${working(it) === 0 ? "zero" : ""}`}>{count(working(it))}</td>
          <td class="num wide">{cores(it)}</td><td class="num wide">{memory(it)}</td><td class="wide">{labels(it)}</td>
        </tr>
      ))}
    </Table>
  );
}

function Workers({ restricted }: { restricted: boolean }) {
  const deed = { path: "worker-restriction", needs: "node.write", herd: "*" };
  return (
    <Section title="Workers" aside={restricted ? "restricted" : "trusted"}>
      <Table>
        <tr>
          <td class="cause">{restricted ? "Workers can only execute the runs that are assigned to them." : "Workers accept commands, so a compromised worker can act as any user."}</td>
          <td><Deeds deeds={[restricted ? { ...deed, does: "Trust workers", method: "DELETE", ask: "Let every worker act as any user again?" } : { ...deed, does: "Restrict workers", method: "PUT", ask: "Restrict all workers? Users must then use voting nodes." }]} /></td>
        </tr>
      </Table>
    </Section>
  );
}

function Files({ of }: { of: Schemas["ClusterStorageFileCopies"] }) {
  return (
    <Section title="Replicated files" aside={`${many(of.files, "file")}, ${bytes(of.bytes)}${of.store && `, object store ${plain(of.store)}`}`}>
      <Table head={<tr><th class="grow">Node</th><th>State</th><th class="num">Missing files</th></tr>}>
        {of.nodes.map((it) => (
          <tr key={it.node}>
            <td class="name">{plain(it.node)}</td><td class={it.state === "current" ? "" : "is-waits"}>{it.state}</td>
            <td class={`num ${it.missing === 0 ? "zero" : ""}`}>{it.state === "silent" ? "unknown" : count(it.missing)}</td>
          </tr>
        ))}
      </Table>
      {of.underReplicated > 0 && <p class="cost"><span class="is-waits">Too few copies: {many(of.underReplicated, "file")}.</span> {of.unavailable > 0 && <span class="is-wrong">On no responding node: {many(of.unavailable, "file")}.</span>}</p>}
    </Section>
  );
}

function Condition({ it }: { it: ClusterNode }) {
  const state = condition(it);
  return state ? <StateMark state={state} /> : <span class="quiet">Standalone</span>;
}

function cores(it: ClusterNode): string {
  return it.cpuMillis > 0 ? percent(it.cpuUsed, it.cpuMillis) : `${it.cpuUsed / 1000} reserved`;
}

function memory(it: ClusterNode): string {
  return it.memoryBytes > 0 ? `${bytes(it.memoryUsed)} of ${bytes(it.memoryBytes)}` : `${bytes(it.memoryUsed)} reserved`;
}

function labels(it: ClusterNode): string {
  return plain(Object.entries(it.labels).map(([key, value]) => `${key}=${value}`).join(" ")) || "none";
}

/** Shows one node: its runs, its capacity, and the actions that take it out of service. */
export function NodePage({ path: [, name = ""] }: { path: readonly string[] }) {
  const answer = useAnswer<Schemas["NodeDetail"]>(`nodes/${encodeURIComponent(name)}`);
  return <Read answer={answer}>{({ node }) => <One it={node} />}</Read>;
}

/** Shows what a node reports to its cluster. A standalone node has no address, and reports no capabilities. */
function Details({ it }: { it: ClusterNode }) {
  const details = { Address: it.address, Role: it.role, Isolation: it.isolation.join(", "), Labels: labels(it), Directories: it.folders.join(", ") };
  return (
    <Section title="Details">
      {it.address === "" && it.status === "" ? (
        <None>This node is not part of a <a href={to(["manual", "operations", "cluster"])}>cluster</a>. It stores all state and executes every run.</None>
      ) : (
        <dl class="pairs">{Object.entries(details).map(([name, value]) => value && <><dt>{name}</dt><dd>{plain(value)}</dd></>)}</dl>
      )}
    </Section>
  );
}

function One({ it }: { it: ClusterNode }) {
  return (
    <>
      <Head title={it.name} which="node" deeds={offers(it)} command={["runi", "nodes", "show", it.name]} facts={<><Condition it={it} />{it.since && <span>since {moment(Date.parse(it.since))} {zone.value}</span>}{it.until && <span>runs move to other nodes at {moment(Date.parse(it.until))}</span>}</>} />
      <div class="sheet">
        <div>
          <Section title="Active runs">
            {working(it) === 0 ? <None>No active runs.</None> : (
              <Table {...(it.others > 0 ? { foot: `${many(it.others, "more run")} in herds that are not visible to you` } : {})}>
                {it.runs.map((run) => <tr key={run}><td class="name"><a class="code" href={to(["runs", run])}>{run}</a></td></tr>)}
              </Table>
            )}
          </Section>
        </div>
        <aside class="notes">
          <Section title="Usage"><dl class="pairs"><dt>CPU</dt><dd>{cores(it)}</dd><dt>Memory</dt><dd>{memory(it)}</dd></dl></Section>
          <Details it={it} />
        </aside>
      </div>
    </>
  );
}
