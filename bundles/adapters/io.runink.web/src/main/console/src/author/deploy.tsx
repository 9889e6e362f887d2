import { useState } from "preact/hooks";
import { to } from "../address";
import { refresh } from "../api";
import { me } from "../me";
import type { Deployment, Schemas } from "../model";
import { Trouble } from "../parts/say";
import { capital, plain } from "../text";
import { inboxOf, type Draft } from "./edits";
import { Finding } from "./finding";
import { upload } from "./inbox";
import { post, useAction } from "./request";

const APPROVAL_MISSING = "RNK-CLI-037";

interface Review {
  readonly draft: Draft;
  readonly accept: readonly string[];
  readonly plan: Schemas["DraftPlan"];
}

export function Download({ draft, onSaved }: { draft: Draft; onSaved: () => void }) {
  const [environment, setEnvironment] = useState("");
  const { busy, error, run } = useAction();
  // The owner works in the server's own workspace, which needs no sign-in.
  const server = me.value?.owner ? "" : new URL(".", document.baseURI).href;
  const download = async () => {
    const archive = await post<Schemas["DraftArchive"]>("drafts/export", { ...draft, server });
    const href = URL.createObjectURL(new Blob([Uint8Array.from(atob(archive.zip), (it) => it.charCodeAt(0))], { type: "application/zip" }));
    Object.assign(document.createElement("a"), { href, download: `${draft.name}.zip` }).click();
    setTimeout(() => URL.revokeObjectURL(href));
    setEnvironment(archive.environment);
    onSaved();
  };
  return (
    <div class="draft-stack">
      <p>The server stores no drafts. Download the files and commit them; your repository then takes over the deployment. The sample is not included.</p>
      <div class="do"><button type="button" aria-disabled={busy} onClick={() => run(download)}>Download workspace</button></div>
      {environment && (
        <p role="status">
          Extract it{server ? "" : " into the server's workspace"}, then run <code>runi check</code> and{" "}
          <code>runi apply --env {plain(environment)}</code>. If you already have that environment, copy only the scenario and the contract.
        </p>
      )}
      {error && <Trouble problem={error} />}
    </div>
  );
}

/** @param sources undefined until the current text has compiled */
export function Deploy({ draft, sample, sources }: { draft: Draft; sample: File; sources: readonly string[] | undefined }) {
  const [review, setReview] = useState<Review | null>(null);
  const [deployed, setDeployed] = useState<{ draft: Draft; name: string; stored: boolean } | null>(null);
  const { busy, error, run } = useAction();
  const inbox = sources?.length === 1 ? inboxOf(draft.herd, sources[0] ?? "") : null;
  const makePlan = (accept: readonly string[], propose = false) => run(async () => {
    setReview({ draft, accept, plan: await post("drafts/plan", { ...draft, accept, propose }) });
  });
  const deploy = async ({ accept, plan }: Review) => {
    const { name } = await post<Deployment>("drafts/deploy", { ...draft, accept, revision: plan.revision }).finally(() => setReview(null));
    const stored = inbox !== null && plan.storeSample;
    setDeployed({ draft, name, stored: false });
    refresh();
    if (stored) await upload(inbox, sample);
    setDeployed({ draft, name, stored });
  };
  const current = review?.draft === draft ? review : null;
  const ready = current !== null && current.plan.findings.every((it) => it.severity !== "error");
  const label = !ready ? "Review deployment" : `${current.plan.replaces ? "Replace" : "Deploy"} ${current.plan.deployment}`;
  const proceed = () => (ready ? run(() => deploy(current)) : makePlan(current?.accept ?? []));
  return (
    <>
      {inbox && <p>Runs read <code>herds/{inbox.herd}/{inbox.pattern}</code>. Upload later files on the deployment's page, or have a program deliver them there.</p>}
      {current && <Plan review={current} onPlan={makePlan} />}
      {ready && inbox && <p>{plain(sample.name)} {current.plan.storeSample ? "will be stored as the first input" : "will not be uploaded, because the input may already be in use"}.</p>}
      {deployed?.draft === draft && !busy ? (
        <div role="status" class="draft-notice draft-done">
          <b>{deployed.name} is deployed</b>
          <p>
            {deployed.stored ? `Its first run reads ${plain(sample.name)}. ` : "The sample was not uploaded. "}
            <a href={to(["schedule", draft.herd, deployed.name])}>Open the deployment</a> to run it now or upload the next file.
          </p>
        </div>
      ) : (
        <div class="do"><button type="button" class="main" aria-disabled={busy || !sources} onClick={() => sources && proceed()}>{label}</button></div>
      )}
      {error && <Trouble problem={error} />}
    </>
  );
}

function Plan({ review: { plan, accept }, onPlan }: { review: Review; onPlan: (accept: readonly string[], propose?: boolean) => void }) {
  return (
    <ul aria-label="Plan">
      {plan.changes.map((it) => (
        <li key={it.kind + it.name} class="draft-finding">
          <div>
            <b>{capital(it.action)} {it.kind} {plain(it.name)}</b>
            {it.details.map((line) => <p key={line} class="second">{plain(line)}</p>)}
          </div>
        </li>
      ))}
      {plan.findings.map((it, i) => (
        <Finding key={i} severity={it.severity} of={it}>
          {it.severity === "error" && it.id && <button type="button" onClick={() => onPlan([...accept, it.id])}>Accept</button>}
          {it.code === APPROVAL_MISSING && !it.id && <button type="button" onClick={() => onPlan(accept, true)}>Request approval</button>}
        </Finding>
      ))}
    </ul>
  );
}
