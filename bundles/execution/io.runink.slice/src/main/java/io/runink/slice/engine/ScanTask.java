package io.runink.slice.engine;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.slice.Claim;
import io.runink.api.slice.PartWork;
import io.runink.api.slice.SourcePart;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.plugin.SlicePlugins.Provided;
import io.runink.slice.source.PluginFormat;
import io.runink.slice.staging.RunFiles;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds where a text file can be split, so that the node does not have to read it. */
public final class ScanTask {

    private static final int LOOKED_AT = 64 * 1024;

    private final Claim claim;
    private final SourcePart part;
    private final RunFiles files;

    public ScanTask(PartWork work, int task, RunFiles files) {
        this.claim = Objects.requireNonNull(work.claim(), "claim is null");
        this.part = work.parts().get(task);
        this.files = files;
    }

    /** Returns the number of line ends in the part, and the offset after the first. */
    public long[] lines() throws IOException {
        try (InputStream input =
                files.open(claim.dag(), part, part.from(), part.from() + part.bytes())) {
            return LineBoundary.count(input, part.from(), part.bytes());
        }
    }

    /** Returns the offset and line of the second row, or zeros if the file should not be split. */
    public long[] header(SlicePlugins plugins) throws IOException {
        long second = secondRow(plugins.connector(SliceContext.scheme(part.uri())));
        try (InputStream input = files.open(claim.dag(), part)) {
            return new long[] {
                second == 0 ? 0 : LineBoundary.BEGINNING.to(input, second).offset(), second
            };
        }
    }

    private long secondRow(Provided<Connector> connector) throws IOException {
        byte[] beginning;
        try (InputStream input = files.open(claim.dag(), part, 0, LOOKED_AT)) {
            beginning = input.readNBytes(LOOKED_AT);
        }
        Node.Source source = (Node.Source) claim.dag().node(part.source());
        // Use the original name: its extension may determine how the file is read.
        String uri = part.original() == null ? part.uri() : part.original().uri();
        Map<String, List<String>> options = source.options();
        if (!plain(beginning, options) || !connector.service().readsLines(beginning)) {
            return 0;
        }
        Contract contract = claim.dag().contract(source.contract());
        PluginFormat format =
                new PluginFormat(
                        connector.service(),
                        claim.configuration().getOrDefault(connector.plugin(), Map.of()),
                        options);
        FirstRows rows = new FirstRows();
        try (InputStream input = files.open(claim.dag(), part);
                SourceReader reader =
                        format.source(uri, input, contract, SourceColumns.of(contract))) {
            boolean more = true;
            while (more && !rows.full()) {
                more = reader.read(rows);
            }
        } catch (RuninkException e) {
            // The task that reads the source will report the error.
            return 0;
        }
        return rows.second();
    }

    /** Returns whether a file is uncompressed UTF-8. */
    private static boolean plain(byte[] beginning, Map<String, List<String>> options) {
        if (beginning.length < 2
                || !Set.of("", "utf-8")
                        .contains(
                                options.getOrDefault("encoding", List.of(""))
                                        .getFirst()
                                        .toLowerCase(java.util.Locale.ROOT))) {
            return false;
        }
        int mark = (beginning[0] & 0xFF) << 8 | (beginning[1] & 0xFF);
        boolean foreign =
                mark == 0x1F8B || mark == ('P' << 8 | 'K') || mark == 0xFFFE || mark == 0xFEFF;
        for (byte one : beginning) {
            if (one == '\n') {
                return !foreign;
            }
        }
        return false;
    }
}
