package io.runink.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.RecordDecision;
import io.runink.api.herd.Herd;
import io.runink.api.plugin.Plugin;
import io.runink.api.secret.SecretStore;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.access.DecisionLogService;
import io.runink.service.access.DecisionLogService.DecisionQuery;
import io.runink.service.access.IdentityService;
import io.runink.service.access.PolicyService;
import io.runink.service.access.PolicyService.AccessQuestion;
import io.runink.service.access.SecretService;
import io.runink.service.access.SecretService.Detokenize;
import io.runink.service.alert.AlertService;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.service.cluster.ClusterAdmin.BackupFile;
import io.runink.service.cluster.ClusterAdmin.FirstNode;
import io.runink.service.cluster.DiagnosticsService;
import io.runink.service.cluster.EngineService;
import io.runink.service.cluster.EngineService.PutEngine;
import io.runink.service.cluster.NodeService;
import io.runink.service.herd.HerdService;
import io.runink.service.herd.HerdService.HerdFile;
import io.runink.service.herd.HerdService.InitHerd;
import io.runink.service.herd.HerdService.PutHerdFile;
import io.runink.service.plugin.ConfigService;
import io.runink.service.plugin.ConfigService.ChangeSetting;
import io.runink.service.plugin.PluginService;
import io.runink.service.plugin.PluginService.PluginName;
import io.runink.servicekit.testing.ServiceBench;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the authorization and auditing of the administrative services. */
final class AdministrationTest {

    private static final Principal ADMIN = Principal.user("admin");
    private static final Principal GUEST = Principal.user("guest", List.of("visitors"));

    @TempDir Path root;
    private ServiceBench bench;
    private Caller admin;
    private Caller guest;

    @BeforeEach
    void permitEverythingToOneUser() throws IOException {
        bench = new ServiceBench(root);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("farm")));
        Authorizer policies =
                (request, _) -> new Verdict(request.who().equals(ADMIN), "rule", "a test");
        bench.services.add(Authorizer.class, policies, () -> policies);
        admin = Caller.remote(ADMIN, bench.context().kernel());
        guest = admin.as(GUEST);
    }

    private List<String> recorded() {
        return bench.barn.commands.stream()
                .filter(RecordDecision.class::isInstance)
                .map(RecordDecision.class::cast)
                .map(it ->
                        "%s %s %s %s %b"
                                .formatted(
                                        it.user(),
                                        it.action(),
                                        it.herd(),
                                        it.resource(),
                                        it.permitted()))
                .toList();
    }

    private static PutEngine engine(@Nullable Path software) {
        return new PutEngine("big", "local:2", "/staging", software, "", 0, null);
    }

    @Test
    void changesOfEnginesAreAuthorizedAndRecorded() {
        EngineService engines = bench.services.need(EngineService.class);

        assertThatThrownBy(() -> engines.put(guest, engine(null)))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThat(engines.list(admin).engines()).isEmpty();
        assertThat(engines.put(admin, engine(null)).address()).isEqualTo("local:2");
        assertThat(recorded())
                .containsExactly("guest node.write *  false", "admin node.write * engine:big true");
    }

    @Test
    void aRemoteCallerCannotSpecifyFilesOfTheServer() {
        List<Runnable> calls =
                List.of(
                        () -> bench.services.need(EngineService.class).put(admin, engine(root)),
                        () ->
                                bench.services
                                        .need(PluginService.class)
                                        .install(admin, new PluginName("other.jar")),
                        () ->
                                bench.services
                                        .need(PluginService.class)
                                        .verify(admin, new PluginName("other")),
                        () ->
                                bench.services
                                        .need(ClusterAdmin.class)
                                        .backup(admin, new BackupFile(root, false, false)),
                        () ->
                                bench.services
                                        .need(HerdService.class)
                                        .init(
                                                admin,
                                                new InitHerd("new", root, "", true, false, false)));

        calls.forEach(it -> assertThatThrownBy(it::run).hasMessageStartingWith("RNK-CLI-044"));
        assertThat(recorded()).isEmpty();
    }

    @Test
    void theFirstHerdOfAHomeCanBeCreatedRemotely() throws IOException {
        ServiceBench empty = new ServiceBench(Files.createDirectory(root.resolve("empty")));
        Authorizer policies = bench.services.need(Authorizer.class);
        empty.services.add(Authorizer.class, policies, () -> policies);
        assertThat(empty.barn.image().herds()).isEmpty();

        empty.services
                .need(HerdService.class)
                .create(
                        Caller.remote(ADMIN, empty.context().kernel()),
                        new HerdService.HerdName("demo"));

        assertThat(empty.barn.image().herds()).containsOnlyKeys("demo");
    }

    @Test
    void anUploadIsReadOnlyAfterAuthorizationAndIsRecordedByItsDigest() throws IOException {
        HerdService herds = bench.services.need(HerdService.class);
        Path content = Files.writeString(root.resolve("upload"), "id\n");
        List<String> reads = new ArrayList<>();
        InputFile upload =
                new InputFile(
                        "file.data",
                        () -> {
                            reads.add("read");
                            return content;
                        });
        PutHerdFile request = new PutHerdFile("farm", "in/bob.csv", "", upload);

        assertThatThrownBy(() -> herds.putFile(guest, request))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThat(reads).isEmpty();
        HerdFile stored = herds.putFile(admin, request);

        assertThat(bench.directory.resolve(stored.path())).hasContent("id");
        assertThat(recorded())
                .containsExactly(
                        "guest run.start farm  false",
                        "admin run.start farm file:sha256:"
                                + Sha256.hex(Files.readAllBytes(content))
                                + " true");
    }

    @Test
    void onlyTheOwnerActsAsAnotherUserAndOtherAttemptsAreRecorded() {
        IdentityService identity = bench.services.need(IdentityService.class);

        assertThat(identity.actAs(bench.caller(), GUEST)).isEqualTo(GUEST);
        assertThat(identity.actAs(guest, Principal.user("guest"))).isEqualTo(GUEST);
        assertThatThrownBy(() -> identity.actAs(guest, ADMIN))
                .hasMessageStartingWith("RNK-CLI-017")
                .hasMessageContaining("may not act as 'admin'");
        assertThatThrownBy(() -> identity.ownerLink(admin)).hasMessageStartingWith("RNK-CLI-017");
        assertThat(recorded())
                .containsExactly(
                        "guest user.impersonate *  false", "admin user.impersonate *  false");
    }

    @Test
    void aUserWithoutRightsCannotReadTheLogOrAdministerTheCluster() {
        ClusterAdmin cluster = bench.services.need(ClusterAdmin.class);
        List<Runnable> calls =
                List.of(
                        () ->
                                bench.services
                                        .need(DecisionLogService.class)
                                        .list(
                                                guest,
                                                new DecisionQuery(
                                                        "", "", null, null, "", false, false)),
                        () ->
                                bench.services
                                        .need(ConfigService.class)
                                        .set(
                                                guest,
                                                new ChangeSetting(
                                                        "csv", "batch-rows", "1", null, null)),
                        () ->
                                bench.services
                                        .need(PluginService.class)
                                        .remove(guest, new PluginName("csv")),
                        () -> bench.services.need(NodeService.class).list(guest),
                        () -> bench.services.need(DiagnosticsService.class).signIn(guest),
                        () -> cluster.status(guest),
                        () -> cluster.rebuild(guest),
                        () -> cluster.create(guest, new FirstNode("n1", "", Map.of())));

        calls.forEach(it -> assertThatThrownBy(it::run).hasMessageStartingWith("RNK-CLI-017"));
        assertThat(recorded()).hasSameSizeAs(calls).allMatch(it -> it.endsWith(" false"));
    }

    @Test
    void aUserWithoutRightsCannotDescribePluginsChannelsOrPolicies() {
        PluginService plugins = bench.services.need(PluginService.class);
        AccessQuestion question = new AccessQuestion(ADMIN, "run.start", "farm", "");
        List<Runnable> calls =
                List.of(
                        () -> plugins.show(guest, new PluginName("csv")),
                        () -> plugins.search(guest, new PluginService.PluginSearch("")),
                        () -> plugins.verify(bench.caller().as(GUEST), new PluginName("other.jar")),
                        () -> bench.services.need(AlertService.class).channels(guest),
                        () -> bench.services.need(PolicyService.class).explain(guest, question));

        calls.forEach(it -> assertThatThrownBy(it::run).hasMessageStartingWith("RNK-CLI-017"));
    }

    @Test
    void onlyTheReviewedBuildOfAPluginIsInstalled() {
        PluginService plugins = bench.services.need(PluginService.class);
        Plugin offered = bench.plugins.catalogue().getFirst();
        PluginName other = new PluginName(offered.name(), "other");

        assertThatThrownBy(() -> plugins.install(admin, other))
                .hasMessageContaining("is not the newest");
        assertThatThrownBy(() -> plugins.update(admin, other))
                .hasMessageContaining("is not the newest");
        PluginName reviewed = new PluginName(offered.name(), offered.sha256());
        assertThat(plugins.install(admin, reviewed).plugin().installed()).isTrue();
    }

    @Test
    void anExplanationSaysIfAHiddenPolicyCouldChangeIt() {
        PolicyService service = bench.services.need(PolicyService.class);
        AccessQuestion question = new AccessQuestion(GUEST, "run.start", "farm", "");
        assertThat(service.explain(admin, question).reason()).isEqualTo("a test");

        Authorizer oneHerd =
                (request, _) -> new Verdict(request.herd().equals("farm"), "rule", "a test");
        bench.services.add(Authorizer.class, oneHerd, () -> oneHerd);

        assertThat(service.explain(admin, question).reason()).endsWith("can change this result");
    }

    @Test
    void aSecretThatIsTooShortForATokenKeyIsAUsageError() {
        SecretStore store =
                new SecretStore() {
                    @Override
                    public int put(Principal who, String herd, String name, byte[] value) {
                        return 1;
                    }

                    @Override
                    public byte[] openFor(Principal who, String herd, String name) {
                        return new byte[1];
                    }

                    @Override
                    public int rotate(Principal who, String herd) {
                        return 0;
                    }
                };
        bench.services.add(SecretStore.class, store, () -> store);
        Detokenize request = new Detokenize("", "password", List.of("tok_x"));

        assertThatThrownBy(
                        () -> bench.services.need(SecretService.class).detokenize(admin, request))
                .hasMessageStartingWith("RNK-CLI-002");
    }

    @Test
    void theMachineIsCheckedWithoutTheBarn() {
        bench.services.remove(bench.barn);

        assertThat(bench.services.need(DiagnosticsService.class).machine(bench.caller()).checks())
                .anyMatch(it -> it.name().equals("JDK") && it.good())
                .anyMatch(it -> it.name().equals("notices") && !it.good());
    }
}
