package io.runink.cli.dataset;

import io.runink.cli.command.Session;
import io.runink.service.preview.DatasetPreview;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code --connect} option of {@code doctor}. The connector's error code distinguishes failures
 * of name resolution, network, TLS, login and permissions.
 */
public final class ConnectionCheck {

    @Option(
            names = "--connect",
            paramLabel = "URI",
            description =
                    "Test whether a pipeline can connect to an external system, and report any"
                            + " failure.")
    String address = "";

    @Mixin SourceOptions source = new SourceOptions();

    @Mixin TableOptions selection = new TableOptions();

    public boolean wanted() {
        return !address.isEmpty() || selection.specified();
    }

    /** Runs the check and returns the exit status. */
    public int run(Session session) {
        if (selection.specified()) {
            var request =
                    new DatasetPreview.CapturedTables(
                            source.locate(address), selection.tables, selection.excluded);
            var check = session.need(DatasetPreview.class).checkCapture(session.caller(), request);
            return ConsumersCommand.print(session, check);
        }
        DatasetPreview.Connection connection =
                session.need(DatasetPreview.class)
                        .connect(session.caller(), source.locate(address));
        String text =
                "Connected to %s from a slice of this herd in %s ms, including start-up."
                        .formatted(connection.address(), connection.millis());
        return session.answer(connection, text);
    }
}
