package io.runink.web.routes;

import static io.runink.api.access.Action.CONTRACT_READ;
import static io.runink.api.access.Action.CONTRACT_WRITE;
import static io.runink.api.access.Action.HERD_WRITE;

import io.runink.service.deploy.DeploymentDetail;
import io.runink.service.herd.HerdService;
import io.runink.service.workspace.DraftGenerator;
import io.runink.service.workspace.DraftService;
import io.runink.service.workspace.DraftService.Draft;
import io.runink.service.workspace.DraftService.DraftArchive;
import io.runink.service.workspace.DraftService.DraftCheck;
import io.runink.service.workspace.DraftService.DraftDeployRequest;
import io.runink.service.workspace.DraftService.DraftExport;
import io.runink.service.workspace.DraftService.DraftPlan;
import io.runink.service.workspace.DraftService.DraftPlanRequest;
import io.runink.service.workspace.DraftService.DraftPreview;
import io.runink.service.workspace.DraftService.DraftSample;
import io.runink.service.workspace.LanguageService;
import io.runink.service.workspace.LanguageService.CompletionList;
import io.runink.service.workspace.LanguageService.CursorPosition;
import io.runink.web.operation.Operation;
import io.runink.web.operation.Resource;
import java.util.List;
import java.util.stream.Stream;

/** The operations for authoring a pipeline without a workspace. */
final class DraftRoutes {

    private static final String TAG = "drafts";
    private static final Resource<DraftService> DRAFTS = new Resource<>(TAG, DraftService.class);

    static final List<Operation> ALL =
            List.of(
                    new Resource<>("herds", HerdService.class)
                            .post("herds", "createHerd", "Create a herd with the default settings")
                            .accepts("name=herd!")
                            .calls(
                                    HERD_WRITE,
                                    HerdService::create,
                                    HerdService.HerdName.class,
                                    HerdService.AppliedHerd.class),
                    new Resource<>(TAG, DraftGenerator.class)
                            .post(
                                    "drafts/infer",
                                    "inferDraft",
                                    "Generate a draft from a sample file")
                            .accepts("herd!", "name*", "extension*", "snapshot", "options")
                            .uploads("sample.data")
                            .calls(
                                    CONTRACT_WRITE,
                                    DraftGenerator::draft,
                                    DraftGenerator.DraftGeneration.class,
                                    DraftGenerator.GeneratedDraft.class),
                    new Resource<>(TAG, LanguageService.class)
                            .post(
                                    "drafts/complete",
                                    "completeDraft",
                                    "Complete the word before the cursor")
                            .accepts("file", "text", "line", "character")
                            .calls(
                                    CONTRACT_READ,
                                    LanguageService::complete,
                                    CursorPosition.class,
                                    CompletionList.class),
                    draft("check", "Lint and compile a draft")
                            .calls(
                                    CONTRACT_WRITE,
                                    DraftService::check,
                                    Draft.class,
                                    DraftCheck.class),
                    DRAFTS.post("drafts/preview", "previewDraft", "Run a draft on a sample file")
                            .accepts("herd!", "extension*")
                            .uploads("sample.data")
                            .calls(
                                    CONTRACT_WRITE,
                                    DraftService::preview,
                                    DraftSample.class,
                                    DraftPreview.class),
                    draft(
                                    "export",
                                    "Get a draft as a workspace",
                                    "scenario!",
                                    "contract!",
                                    "server")
                            .calls(
                                    CONTRACT_WRITE,
                                    DraftService::export,
                                    DraftExport.class,
                                    DraftArchive.class),
                    draft("plan", "Plan the deployment of a draft", "accept=accepted", "propose")
                            .calls(
                                    CONTRACT_WRITE,
                                    DraftService::plan,
                                    DraftPlanRequest.class,
                                    DraftPlan.class),
                    draft("deploy", "Deploy a draft", "accept=accepted", "revision*")
                            .calls(
                                    CONTRACT_WRITE,
                                    DraftService::deploy,
                                    DraftDeployRequest.class,
                                    DeploymentDetail.class));

    private DraftRoutes() {}

    private static Resource.Builder<DraftService> draft(
            String verb, String summary, String... options) {
        Stream<String> names = Stream.of("herd!", "name*", "scenario", "contract");
        return DRAFTS.post("drafts/" + verb, verb + "Draft", summary)
                .accepts(Stream.concat(names, Stream.of(options)).toArray(String[]::new));
    }
}
