import { to } from "../address";
import { me } from "../me";
import { Boundary } from "../parts/boundary";
import { Head } from "../parts/frame";
import { Unknown } from "../screens/unknown";
import { plain } from "../text";
import "./admin.css";
import { Connections } from "./connections";
import { Decisions } from "./decisions";
import { SigningKeys } from "./keys";
import { PluginPage, Plugins } from "./plugins";
import { Policies } from "./policies";
import { Receivers } from "./receivers";
import { Secrets } from "./secrets";
import { Settings } from "./settings";

const TABS = [
  { path: "plugins", title: "Plugins", View: Plugins, command: ["plugin", "list"] },
  { path: "settings", title: "Settings", View: Settings, command: ["config", "list"] },
  { path: "policies", title: "Policies", View: Policies, command: ["policy", "list"] },
  { path: "decisions", title: "Decision log", View: Decisions, command: ["log", "list"] },
  { path: "keys", title: "Signing keys", View: SigningKeys, command: ["log", "keys"] },
  { path: "secrets", title: "Secrets", View: Secrets, command: ["secrets", "list"] },
  { path: "connections", title: "Connections", View: Connections, command: ["connections"] },
  { path: "receivers", title: "Alert receivers", View: Receivers, command: ["receivers", "list"] },
];

/** Shows `#/admin/TAB`. `#/plugins` and `#/access` are aliases of two tabs. */
export function Admin({ path: [first, selected, item] }: { path: readonly string[] }) {
  const tab = TABS.find((it) => it.path === (selected ?? (first === "access" ? "policies" : "plugins")));
  if (!tab) return <Unknown />;
  return (
    <div class="admin">
      <Head title="Administration" which={tab.title} facts={me.value && <span>Signed in as {plain(me.value.name)}</span>} command={["runi", ...tab.command]} />
      <nav aria-label="Administration">
        {TABS.map((it) => <a key={it.path} href={to(["admin", it.path])} aria-current={it === tab ? "page" : undefined}>{it.title}</a>)}
      </nav>
      <Boundary key={`${tab.path}/${item ?? ""}`}>{tab.path === "plugins" && item ? <PluginPage name={item} /> : <tab.View />}</Boundary>
    </div>
  );
}
