package io.runink.slice.change;

import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The column matcher that the connector of a change source receives. It adds the columns that
 * describe a change. A log is read before the sources have their own matchers, so this one passes
 * its headers and warnings on later.
 */
final class ChangeColumns implements SourceColumns {

    final boolean latest;
    final int kind;
    final int position;
    final int[] key;
    private final SourceContext source;
    private final SourceColumns names;
    private final Set<List<String>> headers = new HashSet<>();
    private final List<Consumer<SourceColumns>> waiting = new ArrayList<>();
    private @Nullable SourceColumns target;

    ChangeColumns(SourceContext source) {
        this.source = source;
        this.names = SourceColumns.of(source.contract());
        this.latest = source.option(ConnectorDescriptor.CHANGES).orElse("").equals("latest");
        List<Field> fields = source.contract().fields();
        List<String> external = new ColumnNames(fields).all();
        this.kind = latest ? NONE : external.indexOf(ChangeConnector.KIND);
        this.position = latest ? NONE : external.indexOf(ChangeConnector.POSITION);
        this.key =
                source.contract().key().stream()
                        .mapToInt(fields.stream().map(Field::name).toList()::indexOf)
                        .toArray();
    }

    String uri() {
        return source.uri();
    }

    /** Returns the context for the connector, which resumes from a position of its log. */
    SourceContext context(String from) {
        return new SourceContext(
                source.uri(),
                source.input(),
                source.contract(),
                source.configuration(),
                source.secrets(),
                source.network(),
                source.options(),
                this,
                from,
                source.format(),
                source.needed());
    }

    /** Passes all earlier and later calls to the source's matcher. */
    synchronized void connect(SourceColumns matcher) {
        target = matcher;
        waiting.forEach(it -> it.accept(matcher));
        waiting.clear();
    }

    private synchronized void pass(Consumer<SourceColumns> call) {
        if (target == null) {
            waiting.add(call);
        } else {
            call.accept(target);
        }
    }

    @Override
    public synchronized int[] header(List<String> found) {
        List<String> all = new ArrayList<>(found);
        if (kind != NONE) {
            all.add(ChangeConnector.KIND);
        }
        if (position != NONE) {
            all.add(ChangeConnector.POSITION);
        }
        if (headers.add(all)) {
            pass(it -> it.header(all));
        }
        return Arrays.copyOf(names.header(all), found.size());
    }

    @Override
    public int find(String name) {
        return names.find(name);
    }

    @Override
    public int known(List<String> all) {
        return names.known(all);
    }

    @Override
    public List<String> positions(int count) {
        return names.positions(count);
    }

    @Override
    public void unread(Part part, List<String> parts, String remedy) {
        pass(it -> it.unread(part, parts, remedy));
    }

    @Override
    public void warn(Problem problem) {
        pass(it -> it.warn(problem));
    }

    @Override
    public void incomplete(Problem problem) {
        pass(it -> it.incomplete(problem));
    }

    @Override
    public void deferred(Problem problem) {
        pass(it -> it.deferred(problem));
    }
}
