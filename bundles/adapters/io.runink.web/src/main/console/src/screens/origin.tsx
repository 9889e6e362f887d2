import { to } from "../address";
import { query, useAnswer, type Answer } from "../api";
import { graph } from "../graph";
import type { Origin } from "../model";
import { Rail, railWidth } from "../parts/rail";
import { Read } from "../parts/say";
import { count, plain } from "../text";

/** Fetches the origin of a row in an output, or in the dead-letter queue `dlq`. */
export function useOrigin(run: string, output: string, row: number): Answer<Origin> {
  return useAnswer<Origin>(query(`runs/${encodeURIComponent(run)}/origin`, { output, row }), true);
}

/** Shows the origin of a row and its path through the steps. */
export function OriginOf({ run, output, row }: { run: string; output: string; row: number }) {
  return <Read answer={useOrigin(run, output, row)}>{(origin) => <Way of={origin} />}</Read>;
}

const NONE = { most: 0, on: () => null };

export function Way({ of: { from, fromTable, steps, combinedBy, otherSources } }: { of: Origin }) {
  const names = steps.map((it) => ({ name: it.step }));
  const drawn = graph({ nodes: names, edges: names.slice(1).map((it, i) => ({ from: names[i]?.name ?? "", to: it.name, kind: "ROWS", when: "", contract: "" })) });
  const file = from.file ?? from.uri;
  const source = <a class="code" href={to(["datasets"], { at: from.uri })}>{plain(file)}</a>;
  const combiners = combinedBy.map(plain).join(", ");
  const others = otherSources.map(plain).join(", ");
  // A query that combines rows does not keep their files and lines.
  const unknown = from.line === null && combinedBy.length > 0;
  return (
    <div class="way">
      <p>
        {unknown
          ? <>The origin is unknown after {combiners}, which may have computed this row from any rows of {source}{others && `, ${others}`}.</>
          : <>From {source}{from.line !== null && !fromTable && <>, line <b>{count(from.line)}</b></>}.</>}
        {from.changed && <span class="is-waits"> The file has changed since the run, so this line may now contain a different row.</span>}
      </p>
      {steps.length > 1 && <ol class="line">
        {drawn.rows.map((row, i) => {
          const step = steps[i];
          return step && (
            <li key={step.step}>
              <div class="step">
                <Rail row={row} flow={NONE} wide={railWidth(drawn)} rejected={0} filtered={0} />
                <div>
                  <span>{plain(step.step)}</span>
                  <span>{plain(step.does)}{step.rules > 0 && `, checks ${step.rules} ${step.rules === 1 ? "rule" : "rules"} of ${plain(step.contract)}`}{step.when && `, if ${plain(step.when)}`}</span>
                </div>
              </div>
            </li>
          );
        })}
      </ol>}
      {combinedBy.length > 0 && !unknown && <p class="quiet">{combiners} may have combined several rows into this one. The first is shown{others && `; any others came from ${others}`}.</p>}
    </div>
  );
}
