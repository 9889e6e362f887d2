package io.runink.web.routes;

import static io.runink.api.access.Action.HERD_READ;
import static io.runink.api.access.Action.NODE_WRITE;

import io.runink.api.barn.BarnCluster.IssuedToken;
import io.runink.api.barn.BarnCluster.Token;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.service.cluster.ClusterAdmin.BarnMembers;
import io.runink.service.cluster.ClusterAdmin.BarnStatus;
import io.runink.service.cluster.ClusterAdmin.JoinTokenId;
import io.runink.service.cluster.ClusterAdmin.JoinTokenList;
import io.runink.service.cluster.ClusterAdmin.NewJoinToken;
import io.runink.service.cluster.EngineService;
import io.runink.service.cluster.EngineService.EngineDetail;
import io.runink.service.cluster.EngineService.EngineList;
import io.runink.service.cluster.EngineService.EngineName;
import io.runink.service.cluster.EngineService.PutEngine;
import io.runink.service.cluster.EngineService.RemovedEngine;
import io.runink.service.cluster.NodeService;
import io.runink.service.cluster.NodeService.DrainNode;
import io.runink.service.cluster.NodeService.DrainedNode;
import io.runink.service.cluster.NodeService.ForgottenNode;
import io.runink.service.cluster.NodeService.NodeDetail;
import io.runink.service.cluster.NodeService.NodeList;
import io.runink.service.cluster.NodeService.NodeName;
import io.runink.service.cluster.NodeService.WorkerRestriction;
import io.runink.service.cluster.RuntimeService;
import io.runink.service.cluster.RuntimeService.RuntimeList;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;

/** Operations on nodes, engines, runtimes and the Barn. */
final class ClusterRoutes {

    private static final Resource<NodeService> NODES = new Resource<>("cluster", NodeService.class);
    private static final Resource<ClusterAdmin> BARN =
            new Resource<>("cluster", ClusterAdmin.class);
    private static final Resource<EngineService> ENGINES =
            new Resource<>("engines", EngineService.class);
    private static final Resource<RuntimeService> RUNTIMES =
            new Resource<>("cluster", RuntimeService.class);

    static final List<Operation> ALL =
            List.of(
                    NODES.get("nodes", "listNodes", "List nodes")
                            .calls(HERD_READ, NodeService::list, NodeList.class),
                    NODES.get("nodes/{node}", "getNode", "Get a node")
                            .calls(HERD_READ, NodeService::show, NodeName.class, NodeDetail.class),
                    NODES.post("nodes/{node}/drain", "drainNode", "Stop assigning runs to a node")
                            .accepts("within", "wait=await")
                            .calls(
                                    NODE_WRITE,
                                    NodeService::drain,
                                    DrainNode.class,
                                    DrainedNode.class),
                    NODES.post("nodes/{node}/resume", "resumeNode", "Assign runs to a node again")
                            .calls(NODE_WRITE, NodeService::resume, NodeName.class, NodeName.class),
                    NODES.post("nodes/{node}/forget", "forgetNode", "Declare a lost node gone")
                            .calls(
                                    NODE_WRITE,
                                    NodeService::forget,
                                    NodeName.class,
                                    ForgottenNode.class),
                    NODES.put(
                                    "worker-restriction",
                                    "restrictWorkers",
                                    "Restrict workers to their runs")
                            .calls(
                                    NODE_WRITE,
                                    NodeService::restrictWorkers,
                                    WorkerRestriction.class),
                    NODES.delete("worker-restriction", "trustWorkers", "Trust workers again")
                            .calls(NODE_WRITE, NodeService::trustWorkers, WorkerRestriction.class),
                    BARN.post("join-tokens", "createJoinToken", "Create a token for a new node")
                            .accepts("role", "expires")
                            .calls(
                                    NODE_WRITE,
                                    ClusterAdmin::issueToken,
                                    NewJoinToken.class,
                                    IssuedToken.class),
                    BARN.get("join-tokens", "listJoinTokens", "List join tokens")
                            .calls(NODE_WRITE, ClusterAdmin::tokens, JoinTokenList.class),
                    BARN.delete("join-tokens/{id}", "revokeJoinToken", "Revoke a join token")
                            .calls(
                                    NODE_WRITE,
                                    ClusterAdmin::revokeToken,
                                    JoinTokenId.class,
                                    Token.class),
                    ENGINES.get("engines", "listEngines", "List distributed engines")
                            .calls(HERD_READ, EngineService::list, EngineList.class),
                    ENGINES.get("engines/{engine}", "getEngine", "Get an engine")
                            .accepts("engine=name", "node")
                            .calls(
                                    HERD_READ,
                                    EngineService::show,
                                    EngineName.class,
                                    EngineDetail.class),
                    // The node executes the engine's software, so its location is not a parameter.
                    ENGINES.put("engines/{engine}", "putEngine", "Register or change an engine")
                            .accepts("engine=name", "staging!", "parts", "address*", "node")
                            .calls(
                                    NODE_WRITE,
                                    EngineService::put,
                                    PutEngine.class,
                                    EngineDetail.class),
                    ENGINES.delete("engines/{engine}", "deleteEngine", "Delete an engine")
                            .accepts("engine=name", "node")
                            .calls(
                                    NODE_WRITE,
                                    EngineService::remove,
                                    EngineName.class,
                                    RemovedEngine.class),
                    RUNTIMES.get("runtimes", "listRuntimes", "List the runtimes built on this node")
                            .calls(HERD_READ, RuntimeService::list, RuntimeList.class),
                    BARN.get("barn", "getBarn", "Get the status of the Barn")
                            .calls(HERD_READ, ClusterAdmin::status, BarnStatus.class),
                    BARN.get("barn/members", "listBarnMembers", "List the members of the Barn")
                            .calls(HERD_READ, ClusterAdmin::members, BarnMembers.class));

    private ClusterRoutes() {}
}
