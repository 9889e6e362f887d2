import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { useAnswer } from "../api";
import { go, to } from "../address";
import type { Pipeline } from "../judge";
import { KEYS } from "../keys";
import { useCatalogResults } from "../lineage/search";
import type { Deployment, Run, Schemas } from "../model";
import { plain } from "../text";
import { moment } from "../time";
import { SCREENS } from "./frame";
import { panel } from "./panel";

interface Place {
  readonly name: string;
  readonly kind: string;
  readonly path: readonly string[];
  readonly query?: Readonly<Record<string, string>>;
  /** When a run started. */
  readonly at?: string;
}

const SHOWN = 12;
const NONE: never[] = [];

/** The Ctrl K panel, which finds screens, pipelines, deployments, datasets, contracts, columns and runs by part of their name. */
export function Panel() {
  if (panel.value === "") return null;
  return (
    <div class="over-page" onClick={(it) => it.target === it.currentTarget && (panel.value = "")}>
      {panel.value === "find" ? <Find /> : <Keys />}
    </div>
  );
}

function Find() {
  const [text, setText] = useState("");
  const [at, setAt] = useState(0);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.focus(), []);
  const runs = useAnswer<Schemas["RunList"]>("runs").data?.runs ?? NONE;
  const deployments = useAnswer<Schemas["DeploymentList"]>("deployments").data?.deployments ?? NONE;
  const pipelines = useAnswer<Schemas["PipelineList"]>("pipelines").data?.pipelines ?? NONE;
  const catalog = useCatalogResults();
  const words = text.toLowerCase().split(/\s+/).filter((it) => it !== "");
  const every = useMemo(() => all(pipelines, runs, deployments, catalog), [pipelines, runs, deployments, catalog]);
  const places = every.filter(({ name, kind }) => words.every((word) => `${name} ${kind}`.toLowerCase().includes(word)))
    .sort((a, b) => Number(words.includes(b.name.toLowerCase())) - Number(words.includes(a.name.toLowerCase())))
    .slice(0, SHOWN);
  const open = (place: Place | undefined) => {
    if (!place) return;
    panel.value = "";
    go(to(place.path, place.query));
  };
  return (
    <div class="panel" role="dialog" aria-label="Search">
      <input
        ref={input} value={text} placeholder="Pipeline, dataset, column, contract or run" role="combobox" aria-label="Search" aria-expanded="true" aria-controls="places" aria-activedescendant={`place-${at}`}
        onInput={(it) => {
          setText(it.currentTarget.value);
          setAt(0);
        }}
        onKeyDown={(it) => {
          if (it.key === "Enter") open(places[at]);
          else if (it.key === "ArrowDown") setAt(Math.min(at + 1, places.length - 1));
          else if (it.key === "ArrowUp") setAt(Math.max(at - 1, 0));
          else return;
          it.preventDefault();
        }}
      />
      <ul id="places" role="listbox" aria-label="Results">
        {places.map((it, i) => (
          <li key={i} id={`place-${i}`} role="option" aria-selected={i === at} onClick={() => open(it)}>
            <span>{plain(it.name)}</span><span class="quiet">{plain(it.kind)}{it.at && `, ${moment(Date.parse(it.at))}`}</span>
          </li>
        ))}
      </ul>
      {places.length === 0 && <p class="quiet">No results.</p>}
    </div>
  );
}

function all(pipelines: readonly Pipeline[], runs: readonly Run[], deployments: readonly Deployment[], catalog: readonly Place[]): Place[] {
  return [
    ...SCREENS.map(([name, path]) => ({ name, kind: "page", path: path ? [path] : [] })),
    ...pipelines.map((it) => ({ name: it.name, kind: `pipeline in ${it.herd}`, path: ["pipelines", it.herd, it.name] })),
    ...deployments.map((it) => ({ name: it.name, kind: `deployment in ${it.herd}`, path: ["schedule", it.herd, it.name] })),
    ...catalog,
    ...runs.map((it) => ({ name: it.run, kind: `run of ${it.scenario} in ${it.herd}`, path: ["runs", it.run], at: it.started })),
  ];
}

function Keys() {
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => first.current?.focus(), []);
  return (
    <div class="panel" role="dialog" aria-label="Keyboard shortcuts">
      <dl class="pairs">{KEYS.map(([key, does]) => <><dt><kbd>{key}</kbd></dt><dd>{does}</dd></>)}</dl>
      <div class="do"><button ref={first} onClick={() => (panel.value = "")}>Close</button></div>
    </div>
  );
}
