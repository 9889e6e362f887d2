import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { address, go, here, to } from "../address";
import { beginSignOut } from "../api";
import { useRejected } from "../herd";
import { me } from "../me";
import { count, plain, rows } from "../text";
import { choose, zone, zones } from "../time";
import { Boundary } from "./boundary";
import { Copy, Deeds, type Deed } from "./deeds";
import { panel } from "./panel";

/** The frame of every page: navigation, the herd and time zone selectors, and search. */

export const SCREENS = [
  ["Today", "", "t"],
  ["Graph", "graph", "h"],
  ["Pipelines", "pipelines", "p"],
  ["Runs", "runs", "r"],
  ["Quarantine", "quarantine", "q"],
  ["Datasets", "datasets", "d"],
  ["Contracts", "contracts", "c"],
  ["Schedule", "schedule", "s"],
  ["Cluster", "cluster", "l"],
  ["Compliance", "compliance", "o"],
  ["Admin", "admin", "a"],
] as const;

/** The navigation items of the screens that have none of their own. */
const PARENTS: Readonly<Record<string, string>> = { workflows: "runs", new: "pipelines", plugins: "admin", access: "admin" };

function screen(): string {
  const first = address.value.path[0] ?? "";
  return PARENTS[first] ?? first;
}

export function Top() {
  const at = screen();
  const herds = me.value?.herds ?? [];
  const herd = address.value.query.get("herd") ?? "";
  const waits = useRejected(false).data?.open ?? 0;
  const nav = useRef<HTMLElement>(null);
  // On a phone, the navigation is wider than the viewport.
  useEffect(() => nav.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest", inline: "center" }), [at]);
  return (
    <header class="top">
      <a class="brand" href={to([])}>
        <svg width="16" height="12" aria-hidden="true"><path class="f-ink" d="M0 0h16v4H0zM0 8h10v4H0z" /><path class="f-accent" d="M12 8h4v4h-4z" /></svg>
        Runink
      </a>
      <nav ref={nav} aria-label="Main navigation">
        <ul>
          {SCREENS.map(([name, path]) => (
            <li key={name}><a href={to(path ? [path] : [])} aria-current={at === path ? "page" : undefined}>{name}{path === "quarantine" && waits > 0 && <b title={`${rows(waits)} to repair`}>{count(waits)}</b>}</a></li>
          ))}
        </ul>
      </nav>
      <div class="tools">
        <button class="plain" onClick={() => (panel.value = "find")}>Search <kbd>Ctrl K</kbd></button>
        <a class="button plain" href={to(["manual"])}>Manual</a>
        {(herds.length > 1 || herd) && (
          <select aria-label="Herd" value={herd} onChange={(it) => go(here({ herd: it.currentTarget.value }))}>
            <option value="">All herds</option>
            {[...new Set([...herds, ...(herd ? [herd] : [])])].map((name) => <option key={name} value={name}>{plain(name)}</option>)}
          </select>
        )}
        <select aria-label="Time zone" value={zone.value} onChange={(it) => choose(it.currentTarget.value)}>
          {zones.value.map((name) => <option key={name}>{name}</option>)}
        </select>
        {me.value?.signOut && <a class="button plain" href={`./${me.value.signOut}`} onClick={beginSignOut} title={`Signed in as ${plain(me.value.name)}`}>Sign out</a>}
        <button class="plain" aria-label="Toggle dark mode" onClick={turn}>
          <svg class="mark" aria-hidden="true"><circle class="l-ink" cx="6" cy="6" r="5.2" stroke-width="1.4" /><path class="f-ink" d="M6 1a5 5 0 0 1 0 10z" /></svg>
        </button>
      </div>
    </header>
  );
}

/** Applies the theme that the user selected. The default is the system theme. */
export function theme(): void {
  const chosen = localStorage.getItem("theme");
  if (chosen === "light" || chosen === "dark") document.documentElement.dataset["theme"] = chosen;
}

function turn(): void {
  const now = document.documentElement.dataset["theme"] ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
  localStorage.setItem("theme", now === "dark" ? "light" : "dark");
  theme();
}

interface HeadProps {
  /** The herd of the subject, which is shown if the user can see several. */
  readonly herd?: string;
  readonly title: string;
  /** An identifier that is shown next to the title. */
  readonly which?: string | undefined;
  readonly facts?: ComponentChildren;
  readonly deeds?: readonly Deed[];
  /** The equivalent command line. */
  readonly command?: readonly string[];
  readonly children?: ComponentChildren;
}

/** Renders a page header: the main result, followed by the actions. */
export function Head({ title, which, herd, facts, deeds, command, children }: HeadProps) {
  const name = which ? `${title}, ${which}` : title;
  useEffect(() => {
    document.title = `${plain(name)} · Runink`;
  }, [name]);
  return (
    <div class="head">
      <div>
        <h1>{plain(title)}{which && <> <span>{plain(which)}</span></>}</h1>
        {facts && <div class="facts">{herd && (me.value?.herds.length ?? 0) > 1 && <span>herd <b>{plain(herd)}</b></span>}{facts}</div>}
      </div>
      {children}
      {deeds && deeds.length > 0 ? <Deeds deeds={deeds} {...(command ? { copy: command } : {})} /> : command && <div class="do"><Copy words={command} /></div>}
    </div>
  );
}

export function Section({ title, aside, children, id }: { title: ComponentChildren; aside?: ComponentChildren; children: ComponentChildren; id?: string }) {
  return (
    <section id={id}>
      <div class="over"><h2>{title}</h2>{aside && <p>{aside}</p>}</div>
      <Boundary>{children}</Boundary>
    </section>
  );
}
