package io.runink.cli.compliance;

import io.runink.cli.command.Session;
import io.runink.service.compliance.ErasureService.PersonQuery;
import io.runink.servicekit.file.PipedKey;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Identifies a person. */
final class PersonOptions {

    @Parameters(
            paramLabel = "KEY",
            description =
                    "Value that identifies the person in the data, such as a customer number."
                            + " Use - to read it from standard input, which hides it from"
                            + " other users of the machine.")
    String key = "";

    @Option(
            names = "--column",
            paramLabel = "NAME",
            description = "Compare KEY with this personal column instead of the subject keys.")
    String column = "";

    @Option(
            names = "--subjects",
            paramLabel = "KINDS",
            description =
                    "Search only contracts with one of these kinds, such as customers, in"
                            + " their label 'subjects', and those without that label.")
    String subjects = "";

    /** Reads the key from standard input if it is {@code -}: other users can see arguments. */
    PersonQuery query(Session session, String herd) {
        String value = key.equals("-") ? PipedKey.read(session.in()) : key;
        return new PersonQuery(value, column, herd, subjects);
    }
}
