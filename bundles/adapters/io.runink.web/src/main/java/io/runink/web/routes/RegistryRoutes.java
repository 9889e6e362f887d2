package io.runink.web.routes;

import static io.runink.api.access.Action.CONTRACT_READ;
import static io.runink.api.access.Action.CONTRACT_WRITE;
import static io.runink.api.access.Action.RUN_START;

import io.runink.service.Picture;
import io.runink.service.plan.PlanService;
import io.runink.service.plan.ProjectPlan;
import io.runink.service.registry.ContractDifferences;
import io.runink.service.registry.ContractRegistry;
import io.runink.service.registry.ContractRegistry.ApprovedContract;
import io.runink.service.registry.ContractRegistry.ContractDetail;
import io.runink.service.registry.ContractRegistry.ContractExport;
import io.runink.service.registry.ContractRegistry.ContractFileExport;
import io.runink.service.registry.ContractRegistry.ContractHistory;
import io.runink.service.registry.ContractRegistry.ContractImport;
import io.runink.service.registry.ContractRegistry.ContractList;
import io.runink.service.registry.ContractRegistry.ContractQuery;
import io.runink.service.registry.ContractRegistry.ContractRef;
import io.runink.service.registry.ContractRegistry.ConvertedContract;
import io.runink.service.registry.ContractRegistry.RecordedVersions;
import io.runink.service.registry.DagDescription;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.DagRegistry.DagQuery;
import io.runink.service.registry.DagRegistry.DagUpload;
import io.runink.service.registry.DagRegistry.RecordedDag;
import io.runink.service.registry.DriftReport;
import io.runink.service.registry.DriftService;
import io.runink.service.registry.DriftService.DriftRequest;
import io.runink.service.registry.PipelineSource;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on contracts and DAGs. */
final class RegistryRoutes {

    private static final Resource<ContractRegistry> CONTRACTS =
            new Resource<>("contracts", ContractRegistry.class);
    private static final Resource<DagRegistry> DAGS = new Resource<>("dags", DagRegistry.class);

    private static final String VERSION = "contracts/{id}/versions/{version}";

    static final List<Operation> ALL =
            List.of(
                    DAGS.put(
                                    "dags/{digest}",
                                    "uploadDag",
                                    "Record a DAG that was compiled elsewhere")
                            .uploads("dag.jar")
                            .calls(
                                    CONTRACT_WRITE,
                                    DagRegistry::upload,
                                    DagUpload.class,
                                    RecordedDag.class),
                    new Resource<>("projects", PlanService.class)
                            .post(
                                    "plans",
                                    "planProject",
                                    "Compare a compiled project with its deployments")
                            .accepts("try=tried", "propose", "prune")
                            .uploads("project.json")
                            .calls(
                                    CONTRACT_READ,
                                    PlanService::planFile,
                                    PlanService.PlanUpload.class,
                                    ProjectPlan.class),
                    DAGS.get("dags/{digest}", "getDag", "Describe a DAG and its plan")
                            .accepts("on=engine")
                            .calls(
                                    CONTRACT_READ,
                                    DagRegistry::describe,
                                    DagQuery.class,
                                    DagDescription.class),
                    DAGS.get("dags/{digest}/picture", "getDagPicture", "Draw a DAG")
                            .calls(
                                    CONTRACT_READ,
                                    DagRegistry::draw,
                                    PipelineSource.class,
                                    Picture.class),
                    CONTRACTS
                            .get("contracts", "listContracts", "List contracts")
                            .accepts("herd", "limit", "after")
                            .calls(
                                    CONTRACT_READ,
                                    ContractRegistry::list,
                                    ContractQuery.class,
                                    ContractList.class),
                    CONTRACTS
                            .get(
                                    "contracts/{id}",
                                    "listContractVersions",
                                    "List a contract's versions")
                            .accepts("herd")
                            .calls(
                                    CONTRACT_READ,
                                    ContractRegistry::history,
                                    ContractRef.class,
                                    ContractHistory.class),
                    CONTRACTS
                            .get(VERSION, "getContractVersion", "Get a version of a contract")
                            .accepts("herd")
                            .calls(
                                    CONTRACT_READ,
                                    ContractRegistry::show,
                                    ContractRef.class,
                                    ContractDetail.class),
                    CONTRACTS
                            .get(
                                    VERSION + "/formats/{format}",
                                    "exportContractVersion",
                                    "Convert a version to another format")
                            .accepts("herd")
                            .calls(
                                    CONTRACT_READ,
                                    ContractRegistry::export,
                                    ContractExport.class,
                                    ConvertedContract.class),
                    CONTRACTS
                            .post(
                                    "contracts/export/{format}",
                                    "exportContract",
                                    "Convert an ODCS document to another format")
                            .uploads("contract.yaml")
                            .calls(
                                    CONTRACT_READ,
                                    ContractRegistry::exportFiles,
                                    ContractFileExport.class,
                                    ConvertedContract.class),
                    CONTRACTS
                            .post(
                                    "contracts/import/{format}",
                                    "importContract",
                                    "Convert a schema to a contract file")
                            .accepts("to")
                            .uploads("contract.data")
                            .calls(
                                    CONTRACT_READ,
                                    ContractRegistry::importFile,
                                    ContractImport.class,
                                    ConvertedContract.class),
                    CONTRACTS
                            .get(
                                    VERSION + "/since/{older}",
                                    "compareContractVersions",
                                    "Compare a version with an older one")
                            .accepts("herd")
                            .calls(
                                    CONTRACT_READ,
                                    (service, caller, versions) ->
                                            service.diff(caller, versions.request()),
                                    RecordedVersions.class,
                                    ContractDifferences.class),
                    CONTRACTS
                            .post(
                                    VERSION + "/approve",
                                    "approveContractVersion",
                                    "Approve a version that exposes masked data")
                            .accepts("herd")
                            .calls(
                                    CONTRACT_WRITE,
                                    ContractRegistry::approve,
                                    ContractRef.class,
                                    ApprovedContract.class),
                    new Resource<>("contracts", DriftService.class)
                            .post(
                                    "contracts/{id}/drift",
                                    "detectContractDrift",
                                    "Compare a contract with the input of a run")
                            .accepts("herd", "run*")
                            .calls(
                                    RUN_START,
                                    DriftService::drift,
                                    DriftRequest.class,
                                    DriftReport.class));

    private RegistryRoutes() {}
}
