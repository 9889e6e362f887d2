import type { FunctionComponent } from "preact";
import { later } from "../parts/later";
import { PipelinePage } from "./pipeline";
import { Pipelines } from "./pipelines";
import { Quarantine } from "./quarantine";
import { DeploymentPage, Schedule } from "./schedule";
import { TodayPage } from "./today";
import { Unknown } from "./unknown";
import { RunOrWorkflowPage, WorkflowPage } from "./workflows";

/** Renders one route. The first path segment is the screen's name. */
export type Screen = FunctionComponent<{ readonly path: readonly string[] }>;

/** Less frequently used screens are loaded on demand. */
const Admin = later(async () => (await import("../admin/page")).Admin);
const AuthorPage = later(async () => (await import("../author/page")).AuthorPage);
const Cluster = later(async () => (await import("./cluster")).Cluster);
const Compliance = later(async () => (await import("./compliance")).Compliance);
const ContractPage = later(async () => (await import("./contracts")).ContractPage);
const Contracts = later(async () => (await import("./contracts")).Contracts);
const Datasets = later(async () => (await import("./datasets")).Datasets);
const EnginePage = later(async () => (await import("./engines")).EnginePage);
const GraphPage = later(async () => (await import("../lineage/page")).GraphPage);
const ManualPage = later(async () => (await import("../manual/page")).ManualPage);
const NodePage = later(async () => (await import("./cluster")).NodePage);
const RefreshPage = later(async () => (await import("./refresh")).RefreshPage);
const RunList = later(async () => (await import("../runs/list")).RunList);
const TracePage = later(async () => (await import("./trace")).TracePage);

const ONE: Readonly<Record<string, Screen>> = {
  new: AuthorPage,
  pipelines: Pipelines,
  runs: RunList,
  quarantine: Quarantine,
  datasets: Datasets,
  refresh: RefreshPage,
  graph: GraphPage,
  contracts: Contracts,
  schedule: Schedule,
  cluster: Cluster,
  compliance: Compliance,
  lineage: TracePage,
};

export function screen(path: readonly string[]): Screen {
  const [first = "", ...rest] = path;
  if (first === "") return TodayPage;
  if (["admin", "plugins", "access"].includes(first)) return Admin;
  if (first === "manual") return ManualPage;
  if (first === "runs" && rest.length === 1) return RunOrWorkflowPage;
  if (first === "workflows" && rest.length === 1) return WorkflowPage;
  if (first === "pipelines" && rest.length === 2) return PipelinePage;
  if (first === "contracts" && rest.length === 1) return ContractPage;
  if (first === "cluster" && rest.length === 1) return NodePage;
  if (first === "cluster" && rest.length === 2 && rest[0] === "engines") return EnginePage;
  if (first === "compliance" && rest.length === 1) return Compliance;
  if (first === "schedule" && rest.length === 2) return DeploymentPage;
  return (rest.length === 0 && ONE[first]) || Unknown;
}
