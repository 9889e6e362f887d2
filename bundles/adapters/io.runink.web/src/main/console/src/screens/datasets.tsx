import { address, here, settle, to } from "../address";
import { query as withQuery, useAnswer } from "../api";
import { downstream, graphLink, shortNames, upstream, useDatasets, useNamed } from "../lineage/datasets";
import { FileName } from "../lineage/name";
import { Changes, Protection, States } from "../lineage/record";
import { ReportedColumns } from "../lineage/reported";
import type { Dag, Dataset, Lineage as ColumnLineage, Report, RunDetail, Schemas, SourceColumn } from "../model";
import { refusal } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { typeName } from "../rules";
import { bytes, many, plain, rows as manyRows } from "../text";
import { moment, zone } from "../time";
import { History } from "./history";
import { RulesOverRuns } from "./kept";
import { Written } from "./written";

type Output = Report["outputs"][number];

/** Shows the lineage of one dataset at a time: its writers and readers. */
export function Datasets() {
  const datasets = useDatasets();
  return <Read answer={datasets}>{(data) => <All found={data.datasets} />}</Read>;
}

/** The URI that commands accept: for a local file, its scheme is the format. */
function readable({ uri, address: remote, writers, readers }: Dataset): string {
  if (remote) return remote;
  const scheme = [...writers, ...readers][0]?.declared?.split(":")[0];
  return scheme ? uri.replace(/^file:/, `${scheme}:`) : uri;
}

function All({ found }: { found: readonly Dataset[] }) {
  const { query } = address.value;
  const text = (query.get("find") ?? "").toLowerCase();
  const named = useNamed(found, query.get("at"));
  // The list would appear briefly while the server looks the name up.
  if (named && !named.data && !named.problem) return <Read answer={named}>{() => null}</Read>;
  const chosen = named?.data;
  const name = shortNames(found);
  const shown = found.filter((it) => [it.uri, it.address].some((uri) => uri?.toLowerCase().includes(text)));
  return (
    <>
      <Head title={chosen ? name(chosen.uri) : many(found.length, "dataset")} facts={<span>{chosen ? `dataset in ${plain(chosen.herd)}` : "read or written by pipelines"}</span>} command={chosen ? ["runi", "head", readable(chosen)] : ["runi", "datasets", "list"]}>
        {!chosen && <form class="fields" role="search" onSubmit={(it) => it.preventDefault()}><label>Find<input type="search" value={query.get("find") ?? ""} placeholder="part of a URI" onInput={(it) => settle({ find: it.currentTarget.value })} /></label></form>}
      </Head>
      {chosen ? <One key={chosen.herd + chosen.uri} of={chosen} all={found} /> : (
        <div class="block">
          {shown.length > 0 && (
            <Table head={<tr><th>Dataset</th><th class="wide">URI</th><th class="wide">Contract</th><th>Written by</th><th class="wide">Read by</th></tr>}>
              <Rows items={shown} columns={5} row={(it) => (
                <tr key={it.herd + it.uri}>
                  <td><a href={to(["datasets"], { at: it.uri })}>{name(it.uri)}</a></td>
                  <td class="name wide code quiet" title={plain(it.uri)}>{plain(it.uri)}</td>
                  <td class="wide">{it.contract && plain(it.contract)}</td>
                  <td>{it.writers.length === 0 ? <span class="quiet">external</span> : <Names herd={it.herd} uses={it.writers} />}</td>
                  <td class="wide">{it.readers.length === 0 ? <span class="zero">–</span> : <Names herd={it.herd} uses={it.readers} />}</td>
                </tr>
              )} />
            </Table>
          )}
          {shown.length === 0 && <None>{text ? "No URI matches the filter." : "Datasets appear after the first run."}</None>}
        </div>
      )}
    </>
  );
}

function Names({ herd: of, uses }: { herd: string; uses: Dataset["writers"] }) {
  return <>{[...new Set(uses.map((it) => it.pipeline))].map((name) => <a key={name} class="each short" href={to(["pipelines", of, name])} title={plain(name)}>{plain(name)}{uses.every((it) => it.pipeline !== name || it.former) && " (earlier)"}</a>)}</>;
}

function Neighbors({ title, uris, all }: { title: string; uris: readonly string[]; all: readonly Dataset[] }) {
  if (uris.length === 0) return null;
  const name = shortNames(all);
  return <><dt>{title}</dt><dd>{uris.map((at) => <a key={at} class="each short" href={to(["datasets"], { at })} title={plain(at)}>{name(at)}</a>)}</dd></>;
}

/** One dataset: its rows, its columns and their rules, and the pipelines around it. */
function One({ of, all }: { of: Dataset; all: readonly Dataset[] }) {
  const [writer] = of.writers;
  const use = writer ?? of.readers[0];
  const dag = useAnswer<Dag>(use?.dag ? `dags/${encodeURIComponent(use.dag)}` : null, true).data;
  const node = dag?.nodes.find((it) => it.name === use?.node);
  // The contract of a task describes its result, and none of its datasets.
  const task = node !== undefined && "options" in node && "@task" in node.options;
  const fields = task ? undefined : dag?.contracts.find((it) => node && "contract" in node && it.name === node.contract);
  const pipeline = useAnswer<Schemas["PipelineDetail"]>(use ? withQuery(`pipelines/${encodeURIComponent(use.pipeline)}`, { herd: of.herd }) : null).data;
  const last = writer?.lastRun ? `runs/${encodeURIComponent(writer.lastRun)}` : null;
  const run = useAnswer<RunDetail>(last, true).data;
  const output = run?.report?.outputs.find((it) => it.name === writer?.node);
  const lineage = useAnswer<ColumnLineage>(last && `${last}/lineage`, true);
  const made = lineage.data?.outputs.find((it) => it.name === writer?.node);
  const detail = useAnswer<Schemas["DatasetDetail"]>(withQuery(`datasets/${encodeURIComponent(of.uri)}`, { herd: of.herd }));
  return (
    <div class="sheet">
      <div>
        <Read answer={detail}>{(it) => <><States of={it} /><Protection of={it} /></>}</Read>
        {run && output?.uri.startsWith("file:") && <Looked run={run} output={output} />}
        {writer?.inputs && <ReportedColumns of={of} all={all} lineage={last ? lineage : null} />}
        {fields && (
          <Section title="Columns" aside={of.contract ? <>contract <a href={to(["contracts", fields.id], { version: fields.version })}>{plain(fields.id)} {fields.version}</a></> : "derived from the pipeline's steps"}>
            <Table head={<tr><th>Column</th><th class="wide">Type</th>{made && <th>Derived from</th>}<th class="grow wide">Personal data</th></tr>}>
              {fields.fields.map((it) => <tr key={it.name}><td class="code"><a href={graphLink(of.uri, it.name)} title="Show lineage">{plain(it.name)}</a></td><td class="wide second">{typeName(it.type)}</td>{made && <td class="code"><MadeOf all={made.columns[it.name] ?? []} datasets={all} dag={dag} /></td>}<td class="wide">{it.masking ? `masked: ${it.masking.toLowerCase()}` : it.pii ? "yes" : <span class="zero">–</span>}</td></tr>)}
            </Table>
          </Section>
        )}
        {pipeline && fields && <RulesOverRuns contract={fields} pipeline={pipeline} />}
        {detail.data && <Changes of={detail.data} />}
      </div>
      <aside class="notes">
        <Section title="Lineage" aside={<a href={graphLink(of.uri)}>Show in graph</a>}>
          <dl class="pairs">
            <dt>Written by</dt><dd>{writer ? <Names herd={of.herd} uses={of.writers} /> : "external"}</dd>
            <dt>Read by</dt><dd>{of.readers.length > 0 ? <Names herd={of.herd} uses={of.readers} /> : writer?.inputs ? "no other pipeline" : "no pipeline"}</dd>
            <Neighbors title="Upstream" uris={upstream(of, all)} all={all} />
            <Neighbors title="Downstream" uris={downstream(of, all)} all={all} />
          </dl>
        </Section>
        {run && output && <LastWritten run={run} output={output} />}
        <Section title="Location"><dl class="pairs"><dt>URI</dt><dd class="code">{plain(of.uri)}</dd></dl><p class="more"><a href={to(["lineage"], { dataset: of.uri })}>Lineage across all runs</a><a href={to(["datasets"])}>All datasets</a></p></Section>
      </aside>
    </div>
  );
}

/** Shows the first rows that the last run wrote. Reading them starts a process, so they load on demand. */
function Looked({ run, output }: { run: RunDetail; output: Output }) {
  const { query } = address.value;
  const no = refusal("View rows", "run.start", run.herd);
  if (no || query.get("rows") === null) {
    return (
      <Section title="Rows">
        {no ? <None>{no}</None> : <div class="do"><a class="button main" href={here({ rows: "yes" })}>View {manyRows(output.rows)}</a></div>}
      </Section>
    );
  }
  return (
    <>
      <Written run={run.run} herd={run.herd} output={output.name} held={false} size={output.bytes} />
      {query.get("history") !== null && <History run={run} output={output.name} />}
    </>
  );
}

/** Lists the source columns of a column, each with a link to its dataset. */
function MadeOf({ all, datasets, dag }: { all: readonly SourceColumn[]; datasets: readonly Dataset[]; dag: Dag | undefined }) {
  if (all.length === 0) return <span class="zero">–</span>;
  return <>{all.map(({ source, uri, column, how, masked }) => {
    // The run may have read one partition of the dataset, or a different input than later runs.
    const read = datasets.filter((it) => it.herd === dag?.herd && it.readers.some((use) => use.pipeline === dag.scenario && use.node === source));
    const at = (read.find((it) => it.uri === uri) ?? read[0])?.uri ?? uri;
    return <span key={`${source}/${column}`} class="each" title={plain(how)}><a href={here({ at })}><FileName of={at} /></a> {plain(column)}{masked && <span class="quiet"> masked</span>}</span>;
  })}</>;
}

/** Shows the run that last wrote the dataset. */
function LastWritten({ run, output }: { run: RunDetail; output: Output }) {
  return (
    <Section title="Last write">
      <dl class="pairs"><dt>Pipeline</dt><dd><a href={to(["runs", run.run])}>{plain(run.scenario)}</a>{run.partition && ` for ${plain(run.partition)}`}</dd><dt>Started</dt><dd>{moment(Date.parse(run.started))} {zone.value}</dd><dt>Size</dt><dd>{manyRows(output.rows)}{output.bytes > 0 && `, ${bytes(output.bytes)}`}</dd></dl>
    </Section>
  );
}
