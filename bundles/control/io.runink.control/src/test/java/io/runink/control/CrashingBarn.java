package io.runink.control;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import java.util.Random;
import java.util.function.Consumer;

/** Simulates a process crash before or after some commands. */
final class CrashingBarn implements Barn {

    private final Barn barn;
    private final Random random;
    private int percent;

    /** A simulated process crash, which the code under test does not catch. */
    static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    CrashingBarn(Barn barn, Random random, int percent) {
        this.barn = barn;
        this.random = random;
        this.percent = percent;
    }

    /** Sets the probability of a crash. */
    void percent(int other) {
        percent = other;
    }

    @Override
    public long submit(BarnCommand command) {
        crash();
        long revision = barn.submit(command);
        crash();
        return revision;
    }

    private void crash() {
        if (random.nextInt(100) < percent) {
            throw new Crash();
        }
    }

    @Override
    public BarnImage image() {
        return barn.image();
    }

    @Override
    public String id() {
        return barn.id();
    }

    @Override
    public Watch watch(long after, Consumer<Change> listener) {
        return barn.watch(after, listener);
    }

    @Override
    public Barn as(Principal who) {
        return barn.as(who);
    }
}
