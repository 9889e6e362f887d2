import { useState } from "preact/hooks";
import { to } from "../address";
import { call, useAnswer } from "../api";
import { ours } from "../herd";
import type { PolicyVersion, Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { Section } from "../parts/frame";
import { None, Read, Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { plain } from "../text";
import { Outcome } from "./decisions";
import { Editor, field, HerdOptions, herds, may } from "./form";
import { ACTIONS, ALL, numbered, toToml } from "./policy";

export function Policies() {
  return (
    <Read answer={useAnswer<Schemas["PolicyList"]>("policies")}>
      {({ policies }) => {
        // A policy can exist before its herd is registered.
        const scopes = [...new Set([...herds(), ...policies.map((it) => it.policy).filter(ours).map((it) => it.herd), ALL])];
        const readable = scopes.filter((it) => may("policy.read", it));
        return (
          <>
            {scopes.map((it) => <Policy key={it} herd={it} stored={policies.find(({ policy }) => policy.herd === it)} />)}
            {readable.length > 0 && <Explain key={policies.map((it) => it.version).join()} scopes={readable} />}
          </>
        );
      }}
    </Read>
  );
}

function Policy({ herd, stored }: { herd: string; stored: PolicyVersion | undefined }) {
  // The version that was opened is retained, so that saving detects another user's change.
  const [draft, setDraft] = useState<PolicyVersion | null>(null);
  const title = `Policy for ${herd === ALL ? "all herds" : plain(herd)}`;
  if (!stored && !may("policy.read", herd)) return <Section title={title}><None>Reading this policy requires the policy.read permission.</None></Section>;
  const edit = () => setDraft(stored ?? { version: 0, policy: { herd, roles: {}, rules: [{ permits: true, who: [], what: ["viewer"], when: "" }] } });
  const button = !draft && may("policy.write", herd) && <button onClick={edit}>{stored ? "Edit" : "Create"}</button>;
  return (
    <Section title={<>{title} {stored && <span class="quiet">version {stored.version}</span>}</>} aside={button}>
      {draft ? <PolicyEditor draft={draft} close={() => setDraft(null)} /> : <Rules herd={herd} policy={stored?.policy} />}
    </Section>
  );
}

function Rules({ herd, policy }: { herd: string; policy: PolicyVersion["policy"] | undefined }) {
  if (!policy || policy.rules.length === 0) return <None>No rules.{herd !== ALL && " Only the policy for all herds can grant access."}</None>;
  const expanded = (role: string) => (Object.hasOwn(policy.roles, role) ? `${role} (${policy.roles[role]?.join(", ") ?? ""})` : role);
  return (
    <Table head={<tr><th>Rule</th><th>Users and groups</th><th class="grow">Roles and actions</th></tr>}>
      {numbered(policy).map((rule) => (
        <tr key={rule.name}>
          <th scope="row" class={rule.permits ? "is-ok" : "is-wrong"}>{rule.name}</th>
          <td class="identifier">{rule.who.map((who) => <div key={who}>{who === ALL ? "everyone" : plain(who)}</div>)}</td>
          <td class="cause">
            {plain(rule.what.map((what) => (what === ALL ? "all actions" : expanded(what))).join(", "))}
            {rule.when && <div class="quiet">when <span class="code">{plain(rule.when)}</span></div>}
          </td>
        </tr>
      ))}
    </Table>
  );
}

function PolicyEditor({ draft: { version, policy }, close }: { draft: PolicyVersion; close: () => void }) {
  const save = (form: FormData) => call("PUT", `policies/${encodeURIComponent(policy.herd)}`, new Blob([field(form, "text")]), version === 0 ? "*" : `"${version}"`);
  const note = (
    <>
      The policy takes effect immediately, also for you. If its file is in Git, change it there too.{" "}
      <a href={to(["manual", "governance", "access-control"])} target="_blank">Syntax and roles</a>
    </>
  );
  return (
    <Editor label="Apply policy" save={save} close={close} note={note}>
      <label class="full">Policy file<textarea name="text" rows={16} spellcheck={false} required defaultValue={toToml(policy)} /></label>
    </Editor>
  );
}

function Explain({ scopes }: { scopes: readonly string[] }) {
  const { data, trouble, working, ask, forget } = useAsked<Schemas["Verdict"]>();
  const submit = (event: Event & { currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    void ask("policy-explanations", { ...Object.fromEntries(form), group: field(form, "group").split(",").map((it) => it.trim()) });
  };
  return (
    <Section title="Explain a request" aside="Access is denied by default, and forbid overrides permit">
      <form class="fields" aria-label="Explain a request" onSubmit={submit} onInput={forget}>
        <label>User<input name="who" required placeholder="alice@example.com" /></label>
        <label>Groups, separated by commas<input name="group" /></label>
        <label>Action<select name="what">{ACTIONS.map((it) => <option key={it}>{it}</option>)}</select></label>
        <label>Herd<select name="herd"><HerdOptions all={scopes} /></select></label>
        <label>Resource (optional)<input name="on" /></label>
        <button aria-busy={working}>Explain</button>
      </form>
      <p class="cost" role="status">{data && <><Outcome permitted={data.permitted} />: {plain(data.reason)}</>}</p>
      {trouble && <Trouble problem={trouble} />}
    </Section>
  );
}
