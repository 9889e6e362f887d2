package io.runink.operations.node;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnImage;
import io.runink.api.command.Retention;
import io.runink.api.error.RuninkException;
import io.runink.api.notice.Delivery;
import io.runink.api.secret.SecretStore;
import io.runink.operations.alert.Deliveries;
import io.runink.service.Quantities;
import io.runink.service.alert.AlertDelivery;
import io.runink.service.alert.ReceiverStatus;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.isolation.Capabilities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Checks the JDK, the home and the distribution of this node. */
public final class HomeChecks {

    /** The release that this code is compiled for. */
    private static final int JDK = 25;

    /** Enough for the Barn's log and the staged output of a small run. */
    private static final long DISK_BYTES = 1L << 30;

    /** The directories that a distribution must have. */
    private static final List<String> PARTS = List.of("lib/slice", "lib/api", "examples");

    /** An alert that is still undelivered after this time indicates a failing receiver. */
    private static final Duration DELIVERY_TIME = Duration.ofMinutes(15);

    private static final String NO_BARN = "the Barn cannot be read: ";

    private final ServiceContext context;
    private final Supplier<SecretStore> secrets;
    private final Supplier<Retention> retention;

    public HomeChecks(
            ServiceContext context, Supplier<SecretStore> secrets, Supplier<Retention> retention) {
        this.context = context;
        this.secrets = secrets;
        this.retention = retention;
    }

    public List<Capabilities.Fact> all() {
        List<Capabilities.Fact> checks =
                new ArrayList<>(
                        List.of(
                                jdk(),
                                home(),
                                disk(),
                                retention(),
                                alerts(),
                                distribution(),
                                quickStart(),
                                loopback()));
        // Without a leader, a second check would wait for the Barn again.
        if (barnReadable(checks)) {
            masterKeys().ifPresent(checks::add);
        }
        return checks;
    }

    /** Returns whether none of the checks has failed to read the Barn. */
    static boolean barnReadable(List<Capabilities.Fact> checks) {
        return checks.stream().noneMatch(it -> it.finding().startsWith(NO_BARN));
    }

    /** Checks that the voting nodes of a cluster have the same master keys. */
    private Optional<Capabilities.Fact> masterKeys() {
        if (context.kernel().temporary() || context.platformBarn().alone()) {
            return Optional.empty();
        }
        try {
            return secrets.get()
                    .masterKeys()
                    .map(it ->
                            new Capabilities.Fact(
                                    "master key",
                                    it.good(),
                                    it.finding(),
                                    "install the same master key file on every voting node"));
        } catch (RuninkException e) {
            return Optional.of(
                    new Capabilities.Fact(
                            "master key",
                            false,
                            NO_BARN + e.problems().getFirst().code(),
                            "see 'runi barn status'"));
        }
    }

    private static Capabilities.Fact jdk() {
        Runtime.Version version = Runtime.version();
        return new Capabilities.Fact(
                "JDK",
                version.feature() >= JDK,
                version + ", " + System.getProperty("java.home"),
                "install a JDK " + JDK + " and set JAVA_HOME");
    }

    private Capabilities.Fact home() {
        Path home = context.kernel().lasting();
        return new Capabilities.Fact(
                "home",
                Files.isWritable(existing(home)),
                home
                        + (context.kernel().temporary()
                                ? ", created by the first command that stores state"
                                : ""),
                "make the directory writable, or set RUNINK_HOME to another directory");
    }

    /** Returns a directory or its nearest existing ancestor. */
    private static Path existing(Path folder) {
        Path at = folder;
        while (Files.notExists(at) && at.getParent() != null) {
            at = at.getParent();
        }
        return at;
    }

    private Capabilities.Fact disk() {
        try {
            FileStore store = Files.getFileStore(existing(context.kernel().lasting()));
            long free = store.getUsableSpace();
            return new Capabilities.Fact(
                    "disk",
                    free >= DISK_BYTES,
                    Quantities.bytes(free) + " free",
                    "free at least "
                            + Quantities.bytes(DISK_BYTES)
                            + " on the disk that contains the home");
        } catch (IOException e) {
            return new Capabilities.Fact(
                    "disk", false, "free space is unknown", "check that the home exists");
        }
    }

    /** Reports the data that grows with each run, and whether it has a limit. */
    private Capabilities.Fact retention() {
        List<Retention.Kept> kept = retention.get().kept();
        List<String> unbounded =
                kept.stream().filter(Retention.Kept::unbounded).map(Retention.Kept::name).toList();
        String sizes =
                kept.stream()
                        .map(it -> it.name() + " " + Quantities.bytes(it.bytes()))
                        .collect(Collectors.joining(", "));
        return new Capabilities.Fact(
                "retention",
                context.kernel().temporary() || unbounded.isEmpty(),
                unbounded.isEmpty() || context.kernel().temporary()
                        ? sizes
                        : sizes + "; no retention limit: " + String.join(", ", unbounded),
                "set a limit in days or MiB, for example 'runi config set retention "
                        + (unbounded.isEmpty() ? "lineage" : unbounded.getFirst())
                        + "-days 90'");
    }

    /** Checks that alerts reach their receivers. */
    private Capabilities.Fact alerts() {
        if (context.kernel().temporary()) {
            return new Capabilities.Fact("notices", true, "none", "");
        }
        BarnImage image;
        try {
            image = context.barn().image();
        } catch (RuninkException e) {
            // The other checks matter most when the Barn is damaged or has no leader.
            return new Capabilities.Fact(
                    "notices",
                    false,
                    NO_BARN + e.problems().getFirst().code(),
                    "see 'runi barn status'");
        }
        Instant overdue = Instant.now().minus(DELIVERY_TIME);
        Set<String> unreached = new TreeSet<>();
        image.automation().notices().values().stream()
                .filter(it -> it.last().isBefore(overdue))
                .forEach(it -> unreached.addAll(it.pending().keySet()));
        if (unreached.isEmpty()) {
            return rejections(image.automation());
        }
        return new Capabilities.Fact(
                "notices",
                false,
                "delivery is overdue: " + String.join(", ", unreached),
                context.kernel().server()
                        ? "run 'runi notices test " + unreached.iterator().next() + "'"
                        : "start the server, which delivers alerts: 'runi server start'");
    }

    /** Checks for receivers that rejected their latest alert, which is then no longer pending. */
    private static Capabilities.Fact rejections(Automation automation) {
        List<String> rejecting =
                new Deliveries(automation.notices().values())
                        .receivers().stream()
                                .map(ReceiverStatus::latest)
                                .filter(it -> it.state().equals(Delivery.State.REJECTED.text()))
                                .map(AlertDelivery::receiver)
                                .toList();
        if (rejecting.isEmpty()) {
            int receivers = automation.receivers().size();
            return new Capabilities.Fact(
                    "notices", true, receivers + (receivers == 1 ? " receiver" : " receivers"), "");
        }
        return new Capabilities.Fact(
                "notices",
                false,
                "the latest alert was rejected by: " + String.join(", ", rejecting),
                "correct the error that 'runi receivers list' shows, then acknowledge the alert");
    }

    private Capabilities.Fact distribution() {
        Path root = context.kernel().distribution();
        List<String> missing =
                PARTS.stream().filter(part -> !Files.isDirectory(root.resolve(part))).toList();
        return new Capabilities.Fact(
                "distribution",
                missing.isEmpty(),
                missing.isEmpty()
                        ? context.kernel().version() + " in " + root
                        : root + " is missing " + String.join(", ", missing),
                "rebuild or reinstall it");
    }

    /** The result of {@code bin/prepare} is not valid after the distribution has moved. */
    private Capabilities.Fact quickStart() {
        Path root = context.kernel().distribution();
        boolean prepared;
        try {
            prepared =
                    Files.readString(root.resolve("lib/prepared")).strip().equals(root.toString());
        } catch (IOException e) {
            prepared = false;
        }
        return new Capabilities.Fact(
                "quick start",
                prepared,
                prepared ? "prepared" : "not prepared: commands take twice as long to start",
                "run '" + root.resolve("bin/prepare") + "' once");
    }

    private static Capabilities.Fact loopback() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new Capabilities.Fact(
                    "loopback port", true, "opened port " + socket.getLocalPort(), "");
        } catch (IOException e) {
            return new Capabilities.Fact(
                    "loopback port",
                    false,
                    "cannot open a port",
                    "allow this user to listen on the loopback interface; the Barn requires it");
        }
    }
}
