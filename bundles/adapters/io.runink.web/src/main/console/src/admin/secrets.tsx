import { useState } from "preact/hooks";
import { call, query, useAnswer } from "../api";
import type { Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { Deeds } from "../parts/deeds";
import { Section } from "../parts/frame";
import { None, Read, Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { many, plain } from "../text";
import { Editor, field, herds, may } from "./form";

function path(herd: string, name: string): string {
  return `secrets/${encodeURIComponent(herd)}/${encodeURIComponent(name)}`;
}

export function Secrets() {
  if (herds().length === 0) return <Section title="Secrets"><None>Secrets belong to a herd, and no herd is visible to you.</None></Section>;
  return <>{herds().map((it) => <Vault key={it} herd={it} />)}</>;
}

function Vault({ herd }: { herd: string }) {
  const list = useAnswer<Schemas["SecretList"]>(query("secrets", { herd }));
  // The name of the secret in the form; empty for a new one.
  const [edited, edit] = useState<string | null>(null);
  const rotation = useAsked<Schemas["RotatedSecrets"]>();
  const writable = may("secret.write", herd);
  const empty = may("secret.read", herd) ? "No secrets." : "Listing secrets requires the secret.read permission.";
  const actions = (name: string) => (
    <div class="do">
      <button onClick={() => edit(name)}>Replace</button>
      <Deeds deeds={[{ does: "Delete", method: "DELETE", path: path(herd, name), needs: "secret.write", herd, ask: "Runs and receivers that use it will fail." }]} />
    </div>
  );
  return (
    <Section title={`Secrets of ${plain(herd)}`} aside="Values cannot be read back">
      <Read answer={list}>
        {({ secrets, total }) => secrets.length === 0 ? <None>{empty}</None> : (
          <Table head={<tr><th class="grow">Name</th><th class="num">Version</th>{writable && <th>Actions</th>}</tr>} foot={total > secrets.length && `${secrets.length} of ${total} shown`}>
            {secrets.map(({ name, version }) => <tr key={name}><td class="code">{plain(name)}</td><td class="num">{version}</td>{writable && <td>{actions(name)}</td>}</tr>)}
          </Table>
        )}
      </Read>
      {edited !== null ? <SecretEditor key={edited} herd={herd} name={edited} close={() => edit(null)} /> : writable && (
        <div class="do way">
          <button class="main" onClick={() => edit("")}>Set a secret</button>
          <button aria-busy={rotation.working} onClick={() => void rotation.ask("secret-rotations", { herd })}>Rotate encryption key</button>
        </div>
      )}
      <p class="cost" role="status">{rotation.data && `Encrypted ${many(rotation.data.sealed, "secret")} with a new key. The values are unchanged.`}</p>
      {rotation.trouble && <Trouble problem={rotation.trouble} />}
    </Section>
  );
}

function SecretEditor({ herd, name, close }: { herd: string; name: string; close: () => void }) {
  // Like the command, this removes one trailing newline.
  const save = (form: FormData) => call("PUT", path(herd, field(form, "name")), { value: field(form, "value").replace(/\r?\n$/, "") });
  return (
    <Editor label="Save secret" save={save} close={close} note="A previous value of this name is replaced and cannot be restored.">
      <label>Name<input name="name" required readOnly={name !== ""} defaultValue={name} /></label>
      {/* A password field would drop the line breaks of a PEM key. Spell checkers may send text to a service. */}
      <label class="full">Value<textarea name="value" class="masked" rows={3} required spellcheck={false} autocapitalize="off" /></label>
    </Editor>
  );
}
