package io.runink.slice.split;

import io.runink.slice.error.Failures;
import io.runink.slice.pipeline.Inlet;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.group.GroupConnector;
import io.runink.spi.group.SourceGroup;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * The sources of a slice that share a snapshot. They are read one after another, so each member's
 * buffers and checks exist only while it is read, and memory does not grow with their number.
 */
public final class GroupedSources {
    /** Builds the inlet of a member. */
    public interface Builder {
        Inlet build(SplitInlet.Opening opening) throws IOException;
    }

    /** Opens the members in place of their connector. */
    public interface Opener {
        SourceGroup open(List<SourceContext> members) throws IOException;
    }

    private final Deque<SourceContext> unread = new ArrayDeque<>();
    private @Nullable Opener opener;
    private boolean begun;
    private boolean closed;
    private @Nullable SourceGroup group;

    /**
     * Adds a member before those that were already added.
     *
     * @param source the index of the source node in the DAG
     */
    public Inlet addFirst(int source, Connector connector, SourceContext context, Builder builder) {
        unread.addFirst(context);
        return new Inlet() {
            private volatile @Nullable Inlet reading;
            private Map<String, String> bookmarks = Map.of();

            @Override
            public Set<Integer> sources() {
                return Set.of(source);
            }

            @Override
            public void run() throws IOException {
                Inlet inlet = builder.build(it -> open(connector, it));
                reading = inlet;
                inlet.run();
                bookmarks = inlet.bookmarks();
                reading = null;
                finish();
            }

            @Override
            public Map<String, String> bookmarks() {
                return bookmarks;
            }

            @Override
            public void cancel() {
                Inlet inlet = reading;
                if (inlet != null) {
                    inlet.cancel();
                }
                close();
            }
        };
    }

    /** Replaces the connector, even for a single member. */
    public void openWith(Opener other) {
        opener = other;
    }

    private Optional<SplitSource> open(Connector connector, SourceContext member)
            throws IOException {
        if (!begun) {
            begun = true;
            if (opener != null) {
                retain(opener.open(List.copyOf(unread)));
            } else if (unread.size() > 1 && connector instanceof GroupConnector grouping) {
                retain(grouping.group(List.copyOf(unread)));
            }
        }
        SourceGroup shared;
        synchronized (this) {
            if (closed) {
                throw new CancellationException();
            }
            shared = group;
        }
        return shared == null ? connector.splits(member) : Optional.of(shared.open(member));
    }

    /** Opening can wait for locks, so it happens outside the monitor, and may be canceled. */
    private synchronized void retain(SourceGroup opened) {
        group = opened;
        if (closed) {
            close();
        }
    }

    /** Ends the snapshot after the last member, because it holds locks and delays cleanup. */
    private void finish() {
        unread.removeFirst();
        if (unread.isEmpty()) {
            close();
        }
    }

    private synchronized void close() {
        closed = true;
        try {
            if (group != null) {
                group.close();
            }
        } catch (IOException | RuntimeException e) {
            // Only log it: either all rows were read, or the run has already failed.
            Failures.log("a source group cannot be closed", e);
        }
        group = null;
    }
}
