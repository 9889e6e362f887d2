package io.runink.operations.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.Facts;
import io.runink.api.command.KernelInfo;
import io.runink.api.error.Problem;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeResponder;
import io.runink.api.secret.Sealer;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.InMemoryLinks;
import io.runink.service.Caller;
import io.runink.service.Workspace;
import io.runink.service.access.SecretService;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.ForwardingService;
import io.runink.servicekit.testing.FakeServices;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ForwardingTest {
    private static final ForwardedCall<SecretService.Detokenize, SecretService.DetokenizedValues>
            DETOKENIZE =
                    new ForwardedCall<>(
                            "detokenize",
                            SecretService.Detokenize.class,
                            SecretService.DetokenizedValues.class);

    @TempDir Path home;
    private final InMemoryLinks links = new InMemoryLinks();
    private final List<Caller> callers = new CopyOnWriteArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();
    private final InMemoryBarn barn = new InMemoryBarn();
    private FakeServices voter;
    private Runnable work = () -> {};

    @BeforeEach
    void start() {
        voter = new FakeServices(new KernelInfo(home, home, true, Instant.EPOCH, "1"));
        voter.add(Barn.class, this, () -> barn);
        provide(Sealer.class, (_, _, _) -> true);
        ForwardingService vault =
                () ->
                        List.of(
                                DETOKENIZE.to((caller, _) -> {
                                    callers.add(caller);
                                    work.run();
                                    return new SecretService.DetokenizedValues(
                                            "h", "k", List.of("x".repeat(NodeLink.BYTES_MAX)));
                                }));
        voter.add(ForwardingService.class, this, () -> vault);
    }

    private <T> void provide(Class<T> type, InvocationHandler handler) {
        voter.add(
                type,
                this,
                () ->
                        type.cast(
                                Proxy.newProxyInstance(
                                        type.getClassLoader(), new Class<?>[] {type}, handler)));
    }

    private List<String> detokenize() {
        Caller caller =
                new Caller(
                        Principal.user("alice"),
                        new Workspace(home, home, true),
                        "",
                        warnings::addAll);
        return new LinkForwarder(new InMemoryBarn(), links.of("n4"), voter.need(Sealer.class))
                .forward(DETOKENIZE, caller, new SecretService.Detokenize("h", "k", List.of("t")))
                .values();
    }

    @Test
    void aCallExecutesOnceAsItsRemoteCallerEvenIfEveryMessageIsRepeated() {
        ForwardResponder responder = new ForwardResponder(voter.provider());
        links.start(
                "n2",
                List.of(
                        new NodeResponder() {
                            @Override
                            public String topic() {
                                return responder.topic();
                            }

                            @Override
                            public byte[] answer(byte[] question) throws IOException {
                                var _ = responder.answer("n4", question);
                                return responder.answer("n4", question);
                            }
                        }));

        assertThat(detokenize().getFirst()).hasSize(NodeLink.BYTES_MAX);
        assertThat(callers)
                .singleElement()
                .matches(it -> it.who().name().equals("alice") && !it.workspace().local());
        assertThat(warnings).singleElement().asString().startsWith("RNK-CLI-082: node 'n2'");
    }

    @Test
    void aCallIsNotRepeatedAfterItsNodeRestarts() {
        ForwardResponder first = new ForwardResponder(voter.provider());
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        links.start("n1", List.of(first));
        links.start("n2", List.of(new ForwardResponder(voter.provider())));
        work =
                () -> {
                    links.start("n1", List.of(new ForwardResponder(voter.provider())));
                    end.join();
                };

        assertThatThrownBy(this::detokenize).hasMessageStartingWith("RNK-CLI-084");
        end.complete(true);
        assertThat(callers).hasSize(1);
    }

    @Test
    void anUnknownOutcomeNamesTheRunThatTheCallHasStarted() {
        links.start("n1", List.of(new ForwardResponder(voter.provider())));
        work =
                () -> {
                    callers.getFirst().listener().starting("run 'r1'");
                    throw new IllegalStateException("a crash");
                };

        assertThatThrownBy(this::detokenize).hasMessageContainingAll("RNK-CLI-084", "run 'r1'");
    }

    @Test
    void withoutAVoterThatHasTheKeyNothingExecutes() {
        provide(Sealer.class, (_, _, _) -> false);
        links.start("n1", List.of(new ForwardResponder(voter.provider())));
        assertThat(detokenize()).as("before the cluster has a key").hasSize(1);
        callers.clear();
        Facts.update(barn, Sealer.SIGNING_KEYS + "k", _ -> "sealed");

        assertThatThrownBy(this::detokenize)
                .hasMessageContainingAll(
                        "RNK-CLI-083", "n1: it has no master key", "n2: connection refused");
        assertThat(callers).isEmpty();
    }
}
