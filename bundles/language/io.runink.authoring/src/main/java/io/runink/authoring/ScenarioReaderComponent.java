package io.runink.authoring;

import io.runink.api.error.Outcome;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioReader;
import io.runink.authoring.scenario.parser.ScenarioParser;
import io.runink.authoring.yaml.ForeignYaml;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Component;

/** Provides the scenario parser as a service. */
@Component(service = ScenarioReader.class)
public final class ScenarioReaderComponent implements ScenarioReader {

    @Override
    public Outcome<List<Scenario>> read(String file, String text) {
        return ScenarioParser.parse(file, text);
    }

    @Override
    public Map<?, ?> yaml(String text) {
        return ForeignYaml.parse(text);
    }
}
