package io.runink.slice.host;

import io.runink.spi.connector.StagingFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The staging file of a sink. It is opened on first use, because most sinks never use it. */
public final class GrantedStaging implements StagingFile {

    private final Grant grant;
    private @Nullable Scratch opened;

    public GrantedStaging(Grant grant) {
        this.grant = grant;
    }

    private Scratch file() throws IOException {
        Scratch file = opened == null ? grant.scratch() : opened;
        opened = file;
        return file;
    }

    @Override
    public void write(long position, byte[] from, int offset, int length) throws IOException {
        file().write(position, from, offset, length);
    }

    @Override
    public void read(long position, byte[] into, int offset, int length) throws IOException {
        file().read(position, into, offset, length);
    }

    @Override
    public void force() throws IOException {
        grant.force();
    }
}
