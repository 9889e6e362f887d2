import { to } from "../address";
import { useAnswer } from "../api";
import type { Plugin, Schemas } from "../model";
import { Deeds, type Deed } from "../parts/deeds";
import { Section } from "../parts/frame";
import { Message, None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { capital, many, plain } from "../text";
import { may, NODE_WRITE } from "./form";
import { Settings } from "./settings";
import { updateFor } from "./versions";

export function Plugins() {
  const list = useAnswer<Schemas["PluginList"]>("plugins");
  const available = useAnswer<Schemas["FoundPlugins"]>("available-plugins");
  return (
    <Read answer={list}>
      {({ plugins, differences = [] }) => {
        const installed = plugins.filter((it) => it.installed);
        const builds = available.data?.plugins ?? [];
        const others = builds.filter((it) => [...installed, ...builds].find(({ name }) => name === it.name) === it);
        return (
          <>
            <Differences all={differences} />
            <Section title={`${many(installed.length, "plugin")} installed`}><PluginTable all={installed} builds={builds} /></Section>
            <Section title="Available" aside={<>From the distribution and <code>.runink/repository</code></>}>
              <Read answer={available}>{() => <PluginTable all={others} builds={[]} />}</Read>
            </Section>
          </>
        );
      }}
    </Read>
  );
}

function PluginTable({ all, builds }: { all: readonly Plugin[]; builds: readonly Plugin[] }) {
  if (all.length === 0) return <None>No plugins.</None>;
  return (
    <Table head={<tr><th>Name</th><th>Version</th><th class="wide grow">Provides</th></tr>}>
      {all.map((it) => (
        <tr key={it.name}>
          <td><a href={to(["admin", "plugins", it.name])}>{plain(it.name)}</a></td>
          <td>{plain(it.version)} {updateFor(it, builds) && <span class="is-waits">update available</span>}</td>
          <td class="wide cause">{plain([...it.connectors.map(({ scheme }) => `${scheme}://`), ...it.checks.map(({ kind }) => kind)].join(", ")) || "steps"}</td>
        </tr>
      ))}
    </Table>
  );
}

function Differences({ all }: { all: readonly Schemas["NodeDifference"][] }) {
  return all.length === 0 ? null : (
    <Section title="Nodes that differ from the cluster">
      <Table head={<tr><th>Node</th><th>Subject</th><th>State</th><th class="grow">Detail</th></tr>}>
        {all.map((it, i) => (
          <tr key={i}>
            <td>{plain(it.node)}</td><td><span class="each short" title={plain(it.subject)}>{it.subject === "*" ? "all" : plain(it.subject)}</span></td>
            <td class={it.state === "failed" ? "is-wrong" : "is-waits"}>{it.state}</td><td class="cause"><Message text={it.detail} /></td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}

function actions(path: string, plugin: Schemas["PluginDetail"], update: Plugin | undefined): Deed[] {
  if (!plugin.installed) return [{ ...NODE_WRITE, does: "Install", main: true, path: `${path}/install`, body: { sha256: plugin.sha256 } }];
  return [
    ...(update ? [{ ...NODE_WRITE, does: `Update to ${plain(update.version)}`, main: true, path: `${path}/update`, body: { sha256: update.sha256 } }] : []),
    { ...NODE_WRITE, does: "Roll back", path: `${path}/rollback`, ask: "Restore the previous build on all nodes?" },
    { ...NODE_WRITE, does: "Remove", method: "DELETE", path, ask: "Pipelines that need this plugin will not start.", then: () => to(["admin", "plugins"]) },
  ];
}

/** Shows a plugin with the documentation that its manifest declares. */
export function PluginPage({ name }: { name: string }) {
  const path = `plugins/${encodeURIComponent(name)}`;
  const detail = useAnswer<Schemas["DescribedPlugin"]>(path);
  const list = useAnswer<Schemas["PluginList"]>("plugins").data;
  const builds = useAnswer<Schemas["FoundPlugins"]>("available-plugins").data?.plugins ?? [];
  return (
    <Read answer={detail}>
      {({ plugin }) => {
        const pins = (list?.pins ?? []).filter((it) => it.plugin.name === plugin.name);
        return (
          <>
            <Section title={plain(plugin.name)} aside={!may("node.write") && "Changes require the node.write permission"}>
              <dl class="pairs">
                <dt>Version</dt><dd>{plain(plugin.version)}, {plugin.installed ? <span class="is-ok">installed</span> : "not installed"}</dd>
                <dt>SHA-256</dt><dd class="code">{plugin.sha256}</dd>
                {pins.length > 0 && <><dt>Pinned</dt><dd>{plain(pins.map((it) => `${it.scenario} to ${it.plugin.version}`).join(", "))}</dd></>}
              </dl>
              {may("node.write") && <Deeds deeds={actions(path, plugin, updateFor(plugin, builds))} />}
            </Section>
            <Differences all={(list?.differences ?? []).filter((it) => ["*", `plugin/${plugin.name}`].includes(it.subject))} />
            <Settings plugin={plugin.name} />
            {plugin.connectors.map((it) => (
              <Reference key={it.scheme} name={it.address} kind={it.directions.join(", ")} text={[it.summary, it.delivery]}
                options={it.options.map((option) => ({ ...option, usage: option.of.join(", ") }))} />
            ))}
            {plugin.reference.map((it) => (
              <Reference key={it.kind + it.name} name={it.name} kind={it.kind} text={[it.summary]}
                options={it.parameters.map((option) => ({ ...option, value: option.type, usage: option.required ? "required" : "optional" }))} />
            ))}
          </>
        );
      }}
    </Read>
  );
}

type Option = Readonly<Record<"name" | "usage" | "value" | "description", string>>;

function Reference({ name, kind, text, options }: { name: string; kind: string; text: readonly string[]; options: readonly Option[] }) {
  return (
    <Section title={<><code>{plain(name)}</code> <span class="quiet">{kind}</span></>}>
      {text.map((it) => <p key={it} class="second">{capital(plain(it))}</p>)}
      {options.length > 0 && (
        <div class="way">
          <Table head={<tr><th>Option</th><th>Usage</th><th class="grow">Description and value</th></tr>}>
            {options.map((it, i) => (
              <tr key={i}>
                <td class="code">{plain(it.name)}</td><td>{it.usage}</td>
                <td class="cause">{plain(it.description)} <span class="quiet">({plain(it.value)})</span></td>
              </tr>
            ))}
          </Table>
        </div>
      )}
    </Section>
  );
}
