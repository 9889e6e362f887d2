import { useState } from "preact/hooks";
import { query, useAnswer } from "../api";
import { herd } from "../herd";
import { FileName } from "../lineage/name";
import type { Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { Gaps } from "../parts/coverage";
import { Copy, refusal } from "../parts/deeds";
import { Evidence } from "../parts/evidence";
import { Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { capital, count, plain } from "../text";
import { moment, zone } from "../time";
import { Attest } from "./erasure-proof";
import { Place } from "./questions";

type Erasure = Schemas["ErasureSummary"];

type Certificate = Schemas["ErasureCertificate"];

const DOES: Readonly<Record<string, string>> = { waits: "Approve and erase", unfinished: "Approve again", done: "Certificate", undone: "Certificate" };

/** Lists erasure requests. Approving one performs it and returns its certificate. */
export function Erasures() {
  const all = useAnswer<Schemas["ErasureList"]>(query("compliance/erasures", { herd: herd() })).data?.erasures ?? [];
  const approved = useAsked<Certificate>(true);
  const rejected = useAsked(true);
  const lifted = useAsked(true);
  /** The erasure that awaits confirmation, because it is irreversible. */
  const [sure, setSure] = useState<string | null>(null);
  const [attesting, setAttesting] = useState<string | null>(null);
  if (all.length === 0) return null;
  const reasons = new Set<string>();
  const no = (it: Erasure, does: string): string | null => {
    const why = it.own && it.state === "waits" ? "You requested this erasure, so another user must approve it." : ["secret.write", "run.release"].map((right) => refusal(does, right, it.herd)).find((reason) => reason !== null) ?? null;
    if (why) reasons.add(why);
    return why;
  };
  const rows = [...all].reverse().map((it) => ({ it, does: DOES[it.state] ?? it.state, why: it.state === "done" || it.state === "undone" ? null : no(it, DOES[it.state] ?? it.state), reject: refusal("Reject", "secret.write", it.herd) }));
  const approve = (it: Erasure) => {
    if (it.state === "waits" && sure !== it.id) {
      setSure(it.id);
      return;
    }
    setSure(null);
    void approved.ask(`compliance/erasures/${encodeURIComponent(it.id)}/approve`, {});
  };
  return (
    <div class="block">
      <Section title="Erasures" aside={<Copy words={["runi", "compliance", "erasures"]} />}>
        <Table head={<tr><th>Erasure</th><th class="wide">Herd</th><th>State</th><th>Suppression</th><th class="num wide">Requested, {zone.value}</th><th class="grow wide">Requested by</th><th><span class="unseen">Actions</span></th></tr>}>
          {rows.map(({ it, does, why, reject }) => (
            <tr key={it.id}>
              <td class="code">{it.id}</td><td class="wide">{plain(it.herd)}</td><td class={it.state === "waits" || it.state === "unfinished" || it.state === "undone" ? "is-waits" : ""}>{it.state}</td>
              <td class={it.suppression === "lifting" ? "is-waits" : ""}>{it.suppression}</td>
              <td class="num wide"><time dateTime={it.asked}>{moment(Date.parse(it.asked))}</time></td><td class="name code wide">{plain(it.askedBy)}</td>
              <td><div class="do">
                {sure === it.id && <span class="ask">Permanently delete this person's rows?</span>}
                {it.state !== "rejected" && <button aria-disabled={why ? "true" : undefined} title={why ?? undefined} aria-busy={approved.working} onClick={() => !why && approve(it)}>{approved.working ? "Working…" : does}</button>}
                {sure === it.id && <button class="plain" onClick={() => setSure(null)}>Cancel</button>}
                {it.state === "waits" && sure !== it.id && <button class="plain" aria-disabled={reject ? "true" : undefined} title={reject ?? undefined} aria-busy={rejected.working} onClick={() => !reject && void rejected.ask(`compliance/erasures/${encodeURIComponent(it.id)}/reject`, {})}>Reject</button>}
                {it.state === "done" && it.suppression === "active" && !it.own && <button class="plain" onClick={() => setAttesting(it.id)}>Attest</button>}
                {it.finished !== null && <Lift of={it} ask={(path) => void lifted.ask(`compliance/erasures/${encodeURIComponent(it.id)}/${path}`, {})} working={lifted.working} />}
              </div></td>
            </tr>
          ))}
        </Table>
        {attesting && <Attest key={attesting} erasure={attesting} close={() => setAttesting(null)} />}
        {[...reasons].map((it) => <p key={it} class="quiet">{it}</p>)}
        {[approved.trouble, rejected.trouble, lifted.trouble].map((it) => it && <Trouble key={it.detail} problem={it} />)}
      </Section>
      <div aria-live="polite">{approved.data && <Certified of={approved.data} />}</div>
    </div>
  );
}

/** Offers to request, approve or reject that runs load an erased person again. */
function Lift({ of, ask, working }: { of: Erasure; ask: (path: string) => void; working: boolean }) {
  const [sure, setSure] = useState(false);
  const button = (label: string, why: string | null, act: () => void) =>
    <button aria-disabled={why ? "true" : undefined} title={why ?? undefined} aria-busy={working} onClick={() => !why && act()}>{label}</button>;
  const denied = (label: string) => refusal(label, "secret.write", of.herd);
  if (of.suppression === "active") return button("Request lift", denied("Request lift"), () => ask("lift"));
  if (of.suppression !== "lifting") return null;
  const why = of.ownLift ? "You requested the lift, so another user must approve it." : denied("Approve lift") ?? refusal("Approve lift", "run.release", of.herd);
  const approve = () => {
    setSure(!sure);
    if (sure) ask("lift/approve");
  };
  return (
    <>
      {sure && <span class="ask">Load this person's rows again?</span>}
      {button("Approve lift", why, approve)}
      {sure ? <button class="plain" onClick={() => setSure(false)}>Cancel</button> : button("Reject lift", denied("Reject lift"), () => ask("lift/reject"))}
    </>
  );
}

function Certified({ of }: { of: Certificate }) {
  return (
    <>
      {of.state === "unfinished" && (
        <section class="say waits block">
          <h2 class="state waits"><Mark shape="waiting" />The erasure is unfinished</h2>
          <p>Copies of this person's data may remain. Resolve the reasons below, then approve again.</p>
        </section>
      )}
      <div class="block"><Section title={<>Deleted by <span class="code">{of.id}</span></>} aside={<Evidence of={of} name={`erasure-${of.id}`} />}>
        <Table head={<tr><th>Type</th><th class="grow">From</th><th class="num">Rows</th></tr>}>
          {of.deleted.map((it, i) => <tr key={i}><td>{it.what}</td><td class="name"><FileName of={it.file} /><Place of={it.file} /></td><td class="num">{count(it.rows)}</td></tr>)}
        </Table>
      </Section></div>
      <div class="block"><Section title={of.state === "unfinished" ? "Remaining data" : "Remaining data to delete externally"}>
        {of.left.length === 0 ? <p class="state"><Mark shape="completed" />Nothing</p> : (
          <Table head={<tr><th>Dataset</th><th class="num">Rows</th><th>Condition</th><th>Reason</th></tr>}>
            {of.left.map((it, i) => <tr key={i}><td><span class="each short" title={plain(it.dataset)}><FileName of={it.dataset} /><Place of={it.dataset} /></span></td><td class="num">{it.rows === null ? "unknown" : it.rows === 0 ? "–" : count(it.rows)}</td><td class="code">{plain(it.condition) || "–"}</td><td class="cause">{capital(plain(it.why))}</td></tr>)}
          </Table>
        )}
      </Section></div>
      {of.finished !== null && of.left.some((it) => it.rows === null) && <p class="quiet">Rebuild what derives from the person's rows: <span class="code">runi refresh --herd {plain(of.herd)}</span></p>}
      <Gaps of={of} />
    </>
  );
}
