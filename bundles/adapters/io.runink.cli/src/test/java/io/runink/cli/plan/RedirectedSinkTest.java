package io.runink.cli.plan;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Barn;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.deploy.Admissions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The masks of a dataset also apply if a parameter or connection directs a sink to it. */
final class RedirectedSinkTest {

    private static final Contract PERSON = PlanFixture.contract("person", "1.0.0", "id", "email");
    private static final Dag MASKED =
            PlanFixture.copy("Masked", "in.json", "wh/people.json", PERSON, true);
    private static final Dag OPEN =
            PlanFixture.copy("Open", "in.json", "{scratch}/people.json", PERSON, false);

    private final PlanFixture bench;

    RedirectedSinkTest(@TempDir Path root) throws IOException {
        bench = new PlanFixture(root);
        scratch("tmp");
    }

    private void scratch(String address) {
        bench.connections.put("scratch", new Connection(address, new TreeMap<>()));
    }

    private void assertApplyIsDenied() {
        bench.enforcePolicies();
        scratch("wh");

        assertThatThrownBy(() -> bench.plans.record(bench.cli.caller(), bench.bundle()))
                .hasMessageContainingAll("RNK-CLI-037", "the dataset of sink 'out'");
    }

    @Test
    void aChangedAddressNeedsAnApprovalAlthoughTheDagIsDeployed() {
        bench.apply(MASKED, OPEN);

        assertApplyIsDenied();
    }

    @Test
    void aChangedAddressNeedsAnApprovalForADeploymentOutsideTheProject() {
        bench.apply(MASKED, OPEN);
        bench.deploy("open", "", OPEN);
        bench.scenarios = List.of(MASKED);
        bench.enforcePolicies();
        scratch("wh");
        Herd next = bench.bundle().herd(bench.cli.services.need(Barn.class).image());
        Admissions admissions = bench.cli.services.need(Admissions.class);

        assertThatThrownBy(() ->
                        bench.plans
                                .evaluate(bench.cli.caller(), bench.bundle(), false)
                                .requireClean())
                .hasMessageContainingAll("RNK-CLI-037", "the dataset of sink 'out'");
        assertThatThrownBy(() -> admissions.admitEnvironment(bench.cli.caller(), next, Set.of()))
                .hasMessageContainingAll("RNK-CLI-037", "the dataset of sink 'out'");
    }

    @Test
    void aParameterValueThatSelectsAMaskedDatasetNeedsAnApproval() {
        bench.apply(MASKED);
        bench.enforcePolicies();

        assertThatCode(() -> admit("other")).doesNotThrowAnyException();
        assertThatThrownBy(() -> admit("people"))
                .hasMessageContainingAll("RNK-CLI-037", "the dataset of sink 'out'");
    }

    private void admit(String table) {
        Dag dag =
                PlanFixture.copy("Any", "in.json", "wh/{table}.json", PERSON, false)
                        .withParameters(
                                List.of(new Parameter("table", "string", null, "", List.of())))
                        .inHerd(PlanFixture.HERD);
        bench.cli
                .services
                .need(DagRegistry.class)
                .admit(
                        bench.cli.caller(),
                        new DagRegistry.AdmissionRequest(
                                new DagArchive(dag, "sha256:00", Path.of("unused.jar")),
                                Map.of(),
                                "",
                                Map.of("table", table),
                                Map.of()));
    }
}
