package io.runink.tck.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.tck.change.ChangePromise;
import io.runink.tck.change.ChangePromises;
import io.runink.tck.journal.Journal.Change;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class JournalConnectorTest {

    @Test
    void keepsWhatEveryChangeLogPromises() {
        new ChangePromises(JournalConnector::new, new JournalSystem()).verify();
    }

    @Test
    void everyPromiseHasAFault() {
        assertThat(Stream.of(Fault.values()).map(it -> it.promise))
                .contains(ChangePromise.values());
    }

    @ParameterizedTest
    @EnumSource
    void theSuiteDetects(Fault fault) {
        JournalSystem system = new FaultyLogging(fault);
        ChangePromises suite =
                new ChangePromises(() -> new FaultyConnector(fault, system.journal), system)
                        .secret("password", "swordfish");
        for (ChangePromise other : ChangePromise.values()) {
            if (other != fault.promise) {
                suite.without(other, "Another fault covers this promise.");
            }
        }
        if (fault == Fault.IGNORES_CLOSE || fault == Fault.WAITS_TOO_LONG) {
            suite.within(Duration.ofSeconds(2));
        }
        assertThatThrownBy(suite::verify)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(fault.promise + ": ")
                .hasMessageContaining(fault.finding);
    }

    /** Yields what a connector would deliver if it did not wait for the end of a transaction. */
    private static final class FaultyLogging extends JournalSystem {
        private final Fault fault;

        FaultyLogging(Fault fault) {
            this.fault = fault;
        }

        @Override
        void written(List<Change> changes) {
            if (fault == Fault.LOGS_BEFORE_THE_COMMIT) {
                journal.append(List.of(changes.removeLast()));
            }
        }

        @Override
        void ended(List<Change> changes, boolean commit) {
            super.ended(changes, commit || fault == Fault.LOGS_ROLLBACKS);
        }
    }
}
