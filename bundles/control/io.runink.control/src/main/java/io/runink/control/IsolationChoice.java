package io.runink.control;

import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.control.error.ControlError;
import io.runink.spi.isolation.Launcher;

/** Chooses a run's isolation level, which is weaker than required only if the request allows it. */
final class IsolationChoice {

    private IsolationChoice() {}

    /**
     * Returns the level to run at.
     *
     * @param best whether to fall back to the strongest level that the machine provides
     */
    static IsolationLevel level(Launcher launcher, IsolationLevel wanted, boolean best) {
        if (launcher.capabilities().gives(wanted)) {
            return wanted;
        }
        if (best) {
            return launcher.strongest();
        }
        String reason =
                launcher.capabilities()
                        .lacks(wanted)
                        .map(it -> " (" + it.reason() + ")")
                        .orElse("");
        String remedy =
                launcher.capabilities().lacks(wanted).map(it -> it.remedy() + ", or ").orElse("");
        throw ControlError.ISOLATION.exception(
                "isolation level '"
                        + wanted.text()
                        + "' is required, but this machine provides only '"
                        + launcher.strongest().text()
                        + "'"
                        + reason,
                remedy
                        + "lower the herd's isolation level to '"
                        + launcher.strongest().text()
                        + "'; run 'runi doctor' for details");
    }

    /** Returns the herd, with its required level lowered to the given one if necessary. */
    static Herd accepting(Herd herd, IsolationLevel level) {
        return herd.isolation().compareTo(level) <= 0 ? herd : herd.accepting(level);
    }
}
