import { useState } from "preact/hooks";
import { call, query, refresh, Refused, useAnswer } from "../api";
import type { Dag, Deployment, Schemas } from "../model";
import { Deeds, refusal } from "../parts/deeds";
import { Read, Trouble } from "../parts/say";
import { Section } from "../parts/frame";
import { bytes, count, plain } from "../text";
import { moment } from "../time";
import "./author.css";
import { inboxOf, parseFileName, uploadName, type Inbox } from "./edits";
import { useAction } from "./request";

const route = (inbox: Inbox, name: string) => `herds/${inbox.herd}/files/${encodeURIComponent(name)}`;

/** Stores a file where the source reads it, and returns its path. */
export async function upload(inbox: Inbox, file: File): Promise<string> {
  const { extension } = parseFileName(inbox.pattern);
  if (parseFileName(file.name).extension !== extension) {
    throw new Refused({ status: 400, detail: `The pipeline reads .${extension} files.`, remedy: "Choose a file of that type" });
  }
  const response = await call("PUT", route(inbox, uploadName(inbox, new Date())), file);
  return ((await response.json()) as Schemas["HerdFile"]).path;
}

/** Accepts the next file of a deployment that reads its herd's inbox. */
export function NextFile({ of }: { of: Deployment }) {
  const { nodes = [], edges = [] } = useAnswer<Dag>(`dags/${of.dag}`, true).data ?? {};
  const sources = nodes.filter((it) => edges.every((edge) => edge.to !== it.name) && !Object.hasOwn(of.inputs, it.name));
  const inboxes = sources.flatMap((it) => inboxOf(of.herd, it.uri ?? "") ?? []);
  if (inboxes.length === 0) return null;
  return <Section title="Next file">{inboxes.map((it) => <InboxFiles key={it.pattern} inbox={it} deployment={of.name} />)}</Section>;
}

/** Offers uploads and deletions once the server has confirmed that the deployment reads this node's inbox. */
function InboxFiles({ inbox, deployment }: { inbox: Inbox; deployment: string }) {
  const { herd, pattern } = inbox;
  const path = `herds/${herd}/inbox`;
  const denied = refusal("Upload", "run.start", herd);
  const listing = useAnswer<Schemas["InboxListing"]>(denied ? null : query(path, { deployment, pattern: pattern.replace("inbox/", "") }));
  if (denied) return <p class="second">{denied}</p>;
  if (listing.problem) return <Trouble problem={listing.problem} />;
  const ask = "Delete this file? Rows that are already written remain.";
  const row = (it: Schemas["InboxFile"]) => (
    <li key={it.name} class="draft-finding">
      <div><code>{plain(it.name)}</code><p class="second">{bytes(it.bytes)}, {moment(Date.parse(it.modified))}</p></div>
      <Deeds deeds={[{ does: "Delete", method: "DELETE", path: `${path}/${encodeURIComponent(it.name)}`, needs: "run.start", herd, ask }]} />
    </li>
  );
  return (
    <Read answer={listing}>
      {({ files, total }) => (
        <div class="draft-stack">
          <InboxForm inbox={inbox} />
          <details>
            <summary>Input files ({files.length < total && `newest ${files.length} of `}{count(total)})</summary>
            <ul aria-label="Input files">{files.map(row)}</ul>
          </details>
        </div>
      )}
    </Read>
  );
}

function InboxForm({ inbox }: { inbox: Inbox }) {
  const [stored, setStored] = useState("");
  const { busy, error, run } = useAction();
  const submit = (event: Event & { currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    const form = event.currentTarget;
    run(async () => {
      setStored("");
      setStored(await upload(inbox, new FormData(form).get("file") as File));
      form.reset();
      refresh();
    });
  };
  return (
    <form class="draft-stack" onSubmit={submit}>
      <p>
        Runs read <code>herds/{inbox.herd}/{inbox.pattern}</code> in the server's workspace.{" "}
        {inbox.pattern.includes("*") ? "Each upload adds a file, so do not upload the same rows twice." : "Each upload replaces this file."}
      </p>
      <div class="do"><input type="file" name="file" aria-label="Next file" required /><button aria-disabled={busy}>Upload</button></div>
      {stored && <p role="status" class="is-ok">Stored as <code>{plain(stored)}</code> for the next run.</p>}
      {error && <Trouble problem={error} />}
      <p class="second">
        To automate delivery, write to that path, or send the file to <code>PUT /api/v1/{route(inbox, inbox.pattern.replace("*", "NAME"))}</code>.{" "}
        See <a href="#/manual/guides/console-authoring">Authoring in the console</a>.
      </p>
    </form>
  );
}
