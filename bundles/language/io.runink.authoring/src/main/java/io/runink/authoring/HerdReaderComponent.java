package io.runink.authoring;

import io.runink.api.error.Outcome;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.herd.Herd;
import io.runink.api.herd.HerdReader;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.authoring.herd.EnvironmentParser;
import io.runink.authoring.herd.HerdParser;
import java.util.List;
import java.util.function.UnaryOperator;
import org.osgi.service.component.annotations.Component;

/** Provides the readers of herd and environment files as services. */
@Component(service = {HerdReader.class, EnvironmentReader.class})
public final class HerdReaderComponent implements HerdReader, EnvironmentReader {

    @Override
    public Outcome<Herd> read(String file, String text) {
        return HerdParser.parse(file, text);
    }

    @Override
    public Outcome<EnvironmentFile> environment(
            String name,
            String text,
            List<ConnectorDescriptor> connectors,
            UnaryOperator<String> files) {
        return EnvironmentParser.parse(name, text, connectors, files);
    }
}
