package io.runink.authoring;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractFormats;
import io.runink.api.error.Outcome;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.convert.ContractConversion;
import io.runink.authoring.odcs.OdcsCompletion;
import io.runink.spi.format.ContractFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Provides contract conversion as a service, using every format that a bundle registers. */
@Component(service = ContractFormats.class)
public final class ContractFormatsComponent implements ContractFormats {

    private final ContractConversion conversion;

    /** Replaced by the framework whenever a format is registered or unregistered. */
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    private volatile List<ContractFormat> formats = List.of();

    @Activate
    public ContractFormatsComponent(@Reference Plugins plugins) {
        this.conversion = new ContractConversion(() -> formats, plugins);
    }

    @Override
    public List<Format> formats() {
        return conversion.formats();
    }

    @Override
    public Outcome<String> write(ContractFile file, String format) {
        return conversion.write(file, format);
    }

    @Override
    public String toOdcs(ContractFile file) {
        return conversion.toOdcs(file);
    }

    @Override
    public String update(String file, String text, Contract old, Contract proposed, String java) {
        return conversion.update(file, text, old, proposed, java);
    }

    @Override
    public Outcome<String> read(String format, String file, String text, Notation into) {
        return conversion.read(format, file, text, into);
    }

    @Override
    public Outcome<String> read(
            String format,
            String file,
            String text,
            Notation into,
            UnaryOperator<String> neighbors) {
        return conversion.read(format, file, text, into, neighbors);
    }

    @Override
    public List<Word> words(String text, int line, int character) {
        return new OdcsCompletion(text, line, character).possible();
    }

    @Override
    public List<Word> meaning(String text, int line, int character) {
        return new OdcsCompletion(text, line, character).here();
    }
}
