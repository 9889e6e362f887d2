package io.runink.slice;

import io.runink.slice.error.Failures;
import io.runink.slice.host.Grant;
import io.runink.slice.host.Grants;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.text.ParseException;
import java.util.Optional;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;

/** A Java Flight Recording of a slice's JVM, from its claim until all rows are processed. */
final class FlightRecorder {

    private final Recording recording;
    private final Grant target;

    private FlightRecorder(Recording recording, Grant target) {
        this.recording = recording;
        this.target = target;
    }

    /** Starts a recording if the claim provides a destination for it. */
    static Optional<FlightRecorder> begin(Grants grants) {
        return grants.recording()
                .flatMap(target -> {
                    try {
                        // This profile samples every thread every 10 ms.
                        Recording recording =
                                new Recording(Configuration.getConfiguration("profile"));
                        // Exception messages could contain row values.
                        recording.disable("jdk.JavaErrorThrow");
                        recording.disable("jdk.JavaExceptionThrow");
                        recording.start();
                        return Optional.of(new FlightRecorder(recording, target));
                    } catch (IOException | ParseException | RuntimeException e) {
                        // Not worth failing the run; the agent reports the missing recording.
                        Failures.log("cannot start the flight recording of the slice", e);
                        return Optional.empty();
                    }
                });
    }

    /** Stops the recording and writes it to its destination. */
    void end() {
        try (recording) {
            recording.stop();
            try (InputStream recorded = recording.getStream(null, null);
                    OutputStream out = target.output()) {
                if (recorded != null) {
                    recorded.transferTo(out);
                }
            }
        } catch (IOException | RuntimeException e) {
            Failures.log("cannot write the flight recording of the slice", e);
        }
    }
}
