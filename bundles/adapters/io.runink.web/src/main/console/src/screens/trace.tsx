import { address, to } from "../address";
import { Trace } from "../lineage/trace";
import { Head } from "../parts/frame";
import { None } from "../parts/say";
import { plain } from "../text";

/** Shows the upstream and downstream lineage of a dataset or column, over all pipelines and runs. */
export function TracePage() {
  const asked = address.value.query;
  const dataset = asked.get("dataset") ?? "";
  return (
    <>
      <Head title={plain(dataset) || "Lineage"} facts={<span>across all pipelines and runs</span>} command={["runi", "lineage", dataset || "DATASET"]} />
      {dataset === "" ? <None>Select one from the list of <a href={to(["datasets"])}>datasets</a>.</None> : (
        <div class="block"><Trace name={dataset} at={asked.get("at")} /></div>
      )}
    </>
  );
}
