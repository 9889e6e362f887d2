package io.runink.connector.jdbc;

import io.runink.connector.jdbc.change.BinaryLog;
import io.runink.connector.jdbc.dialect.Dialect;
import io.runink.connector.jdbc.erase.PersonRows;
import io.runink.connector.jdbc.read.GroupSnapshot;
import io.runink.connector.jdbc.write.StagingGroup;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.erasure.ErasingConnector;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.MatchingRows;
import io.runink.spi.erasure.ReadableRows;
import io.runink.spi.group.GroupConnector;
import io.runink.spi.group.SinkGroup;
import io.runink.spi.group.SourceGroup;
import java.util.List;
import java.util.Optional;

/** Adds groups, erasure and change capture, which only MySQL and MariaDB support. */
abstract class MysqlFamilyConnector extends JdbcConnector
        implements GroupConnector, ErasingConnector, ChangeConnector {

    MysqlFamilyConnector(String scheme, Dialect dialect) {
        super(scheme, dialect);
    }

    @Override
    public final SourceGroup group(List<SourceContext> members) {
        return new GroupSnapshot(members, dialect);
    }

    @Override
    public final Optional<SinkGroup> sinks() {
        return Optional.of(new StagingGroup(dialect));
    }

    @Override
    public final MatchingRows matching(SinkContext context, List<KeyValue> anyOf) {
        return selecting(context, KeyValue.anyOf(anyOf));
    }

    @Override
    public final ReadableRows selecting(SinkContext context, List<List<KeyValue>> anyOf) {
        return new PersonRows(context, dialect, anyOf);
    }

    @Override
    public final ChangeLog changes(String consumer) {
        return new BinaryLog(dialect);
    }

    @Override
    public final Status inspect(String consumer, List<SourceContext> members) {
        return new BinaryLog(dialect).inspect(members);
    }
}
