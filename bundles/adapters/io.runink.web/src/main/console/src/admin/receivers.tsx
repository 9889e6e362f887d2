import { useState } from "preact/hooks";
import { call, useAnswer } from "../api";
import type { State } from "../judge";
import { me } from "../me";
import type { Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { Deeds } from "../parts/deeds";
import { Section } from "../parts/frame";
import { StateMark } from "../parts/marks";
import { Message, None, Read, Trouble } from "../parts/say";
import { capital, many, plain } from "../text";
import { moment } from "../time";
import { Options } from "./connections";
import { Editor, field, may, NODE_WRITE } from "./form";

type Receiver = Schemas["ReceiverDetail"];
type Status = Schemas["ReceiverStatus"];

/** Other channels, and the setting `ca`, name files of the server, which a remote caller may not do. */
const CHANNELS = ["slack", "teams", "mail", "webhook", "openlineage"];
const KINDS = ["failed", "late", "held", "quarantine", "rejected", "drift", "approval", "outdated", "incomplete", "recovered", "succeeded"];
const NEW: Receiver = { name: "", channel: "slack", settings: {}, herds: [], kinds: [], revision: "" };
const STATES: Readonly<Record<Status["latest"]["state"], State>> = {
  delivered: { shape: "completed", word: "Delivered", tone: "ok" },
  pending: { shape: "waiting", word: "Pending", tone: "running" },
  retrying: { shape: "late", word: "Retrying", tone: "waits" },
  rejected: { shape: "failed", word: "Rejected", tone: "wrong" },
};

export function Receivers() {
  return may("node.write") ? <Managed /> : <Deliveries />;
}

/** Every user can see whether the alerts of their own herds arrive. */
function Deliveries() {
  const list = useAnswer<Schemas["AlertList"]>("notices?limit=1");
  return (
    <Section title="Delivery of your alerts" aside="Managing receivers requires the node.write permission">
      <Read answer={list}>
        {({ receivers }) => receivers.length === 0 ? <None>No deliveries are recorded for your herds.</None> : (
          <ul>{receivers.map((it) => <li key={it.latest.receiver} class="receiver"><div><h3>{plain(it.latest.receiver)}</h3><Delivery status={it} /></div></li>)}</ul>
        )}
      </Read>
    </Section>
  );
}

function Managed() {
  const list = useAnswer<Schemas["ReceiverList"]>("receivers");
  const available = useAnswer<Schemas["ChannelList"]>("channels");
  const [draft, setDraft] = useState<Receiver | null>(null);
  return (
    <Section title="Receivers" aside={!draft && <button class="main" onClick={() => setDraft(NEW)}>Add receiver</button>}>
      {draft && <Read answer={available}>{({ channels }) => <ReceiverEditor key={draft.name + draft.revision} draft={draft} channels={channels} close={() => setDraft(null)} />}</Read>}
      <Read answer={list}>
        {({ receivers, status }) => receivers.length === 0 ? <None>No receivers, so alerts are not sent anywhere.</None> : (
          <ul>{receivers.map((it) => <Item key={it.name + it.revision} of={it} status={status.find(({ latest }) => latest.receiver === it.name)} edit={() => setDraft(it)} />)}</ul>
        )}
      </Read>
    </Section>
  );
}

function Delivery({ status: { latest, waiting } }: { status: Status }) {
  const facts = [latest.at && moment(Date.parse(latest.at)), waiting > 0 && `${many(waiting, "alert")} waiting`, latest.next && `next attempt ${moment(Date.parse(latest.next))}`];
  return (
    <>
      <p><StateMark state={STATES[latest.state]} /> <span class="quiet">{facts.filter(Boolean).join(", ")}</span></p>
      {latest.error && <p class="second"><Message text={latest.error} /></p>}
    </>
  );
}

function Item({ of, status, edit }: { of: Receiver; status: Status | undefined; edit: () => void }) {
  const test = useAsked<Schemas["TestDelivery"]>();
  const path = `receivers/${encodeURIComponent(of.name)}`;
  const editable = CHANNELS.includes(of.channel) && !("ca" in of.settings);
  const events = of.channel === "openlineage" ? "lineage" : of.kinds.join(", ") || "all alerts except succeeded";
  return (
    <li class="receiver">
      <div>
        <h3>{plain(of.name)} <span class="quiet">{plain(of.channel)}</span></h3>
        <p class="second">{capital(events)}, in {plain(of.herds.join(", ")) || "all herds"}</p>
        <Options of={of.settings} />
        {!editable && <p class="quiet">This receiver can be edited only on the server.</p>}
      </div>
      <div>
        {status ? <Delivery status={status} /> : <p class="quiet">No alert deliveries are recorded.</p>}
        <p class="is-ok" role="status">{test.data && "The test alert was delivered."}</p>
      </div>
      <div class="do">
        <button aria-busy={test.working} onClick={() => void test.ask(`${path}/test`, {})}>Send test</button>
        {editable && <button onClick={edit}>Edit</button>}
        <Deeds deeds={[{ ...NODE_WRITE, does: "Remove", method: "DELETE", path, ask: `Stop sending to ${plain(of.name)}?` }]} />
      </div>
      {test.trouble && <Trouble problem={test.trouble} />}
    </li>
  );
}

function ReceiverEditor({ draft, channels, close }: { draft: Receiver; channels: readonly Schemas["AlertChannel"][]; close: () => void }) {
  const [channel, setChannel] = useState(draft.channel);
  const secrets = useAnswer<Schemas["SecretList"]>("secrets").data?.secrets ?? [];
  const known = (channels.find((it) => it.name === channel)?.settings ?? []).filter((it) => it.name !== "ca");
  const stored = channel === draft.channel ? draft.settings : {};
  const save = (form: FormData) => {
    const value = (name: string) => field(form, `setting-${name}`);
    const settings = known.filter(({ name }) => value(name) !== "").map(({ name }) => `${name}=${value(name)}`);
    const body = { channel, settings, herd: form.getAll("herd"), kind: form.getAll("kind") };
    return call("PUT", `receivers/${encodeURIComponent(field(form, "name"))}`, body, draft === NEW ? "*" : `"${draft.revision}"`);
  };
  return (
    <Editor label="Save receiver" save={save} close={close} note="Settings are not encrypted. Store a password or a URL that contains a token as a secret first.">
      <label class="described">Name<input name="name" required readOnly={draft !== NEW} defaultValue={draft.name} /></label>
      <label class="described">Channel
        <select value={channel} onChange={(it) => setChannel(it.currentTarget.value)}>{CHANNELS.map((it) => <option key={it}>{it}</option>)}</select>
      </label>
      {known.map(({ name, standard, secret, description }) => (
        <label key={`${channel}/${name}`} class="described">
          <span><b>{name}</b>{standard == null && " (required)"}</span>
          <input name={`setting-${name}`} required={standard == null} placeholder={standard ?? ""} defaultValue={stored[name] ?? ""} list={secret ? "secret-names" : undefined} />
          {plain(description)}
        </label>
      ))}
      <datalist id="secret-names">{secrets.map(({ herd, name }) => <option key={`${herd}/${name}`} value={`${herd}/${name}`} />)}</datalist>
      <Choices legend="Herds (default: all)" name="herd" all={me.value?.herds ?? []} selected={draft.herds} />
      <Choices legend="Alerts (default: all except succeeded)" name="kind" all={KINDS} selected={draft.kinds} />
    </Editor>
  );
}

function Choices({ legend, name, all, selected }: { legend: string; name: string; all: readonly string[]; selected: readonly string[] }) {
  return (
    <fieldset>
      <legend>{legend}</legend>
      {[...new Set([...all, ...selected])].map((it) => (
        <label key={it} class="choice"><input type="checkbox" name={name} value={it} defaultChecked={selected.includes(it)} />{plain(it)}</label>
      ))}
    </fieldset>
  );
}
