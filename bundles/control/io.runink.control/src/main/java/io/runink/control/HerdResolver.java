package io.runink.control;

import io.runink.api.barn.BarnImage;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.control.error.ControlError;
import java.util.List;
import java.util.stream.Collectors;

/** Resolves the herd of a run. */
final class HerdResolver {

    private HerdResolver() {}

    /**
     * Returns the herd. If none is registered, returns the default herd, which the caller must
     * register.
     *
     * @param image the state that is visible to the user
     * @param named the herd that the scenario specifies; empty if none
     * @throws io.runink.api.error.RuninkException if the herd does not exist or is ambiguous
     */
    static Herd of(BarnImage image, String named) {
        if (!named.isEmpty()) {
            Herd herd = image.herds().get(named);
            if (herd == null) {
                throw ControlError.HERD_UNKNOWN.exception(
                        "herd '"
                                + named
                                + "' is not registered here, expected one of "
                                + image.herds().keySet(),
                        "register it with 'runi herd init "
                                + named
                                + "' or 'runi herd apply FILE'");
            }
            return herd;
        }
        List<Herd> meant = image.unnamed();
        Herd first = meant.getFirst();
        if (meant.size() > 1) {
            throw ControlError.HERD_UNCLEAR.exception(
                    "the scenario does not specify a herd, expected one of "
                            + meant.stream().map(Herd::name).collect(Collectors.joining(", ")),
                    first.environment() != null
                            ? "select an environment with --env, or specify the herd"
                            : "add @herd(\""
                                    + first.name()
                                    + "\") to the scenario, or specify another of these herds");
        }
        Environment environment = first.environment();
        if (environment != null && !first.implicit()) {
            throw ControlError.HERD_UNCLEAR.exception(
                    ("the scenario does not specify a herd, and herd '%s' belongs to "
                                    + "environment '%s'")
                            .formatted(first.name(), environment.name()),
                    "select it with '--env "
                            + environment.name()
                            + "', or create environments/dev.toml");
        }
        return first;
    }

    /**
     * Rejects a replay through a new DAG of another herd. Approvals are checked in the herd of the
     * DAG, so it could write the rows without a mask that their herd requires.
     *
     * @param all the whole state
     * @param seen the state that is visible to the user
     * @param named the herd that the scenario specifies; empty if none
     * @param herd the herd of the rejected rows
     */
    static void requireForReplay(
            BarnImage all, BarnImage seen, String named, String digest, String herd) {
        List<String> meant =
                named.isEmpty() ? seen.unnamed().stream().map(Herd::name).toList() : List.of(named);
        if (!meant.equals(List.of(herd))
                && !all.governance().policies().isEmpty()
                && !all.dags().containsKey(herd + "/" + digest)) {
            throw ControlError.HERD_UNCLEAR.exception(
                    "the rejected rows belong to herd '"
                            + herd
                            + "', but the scenario does not specify that herd",
                    "compile the scenario with '--herd " + herd + "'");
        }
    }
}
