package io.runink.cli.command;

import io.runink.api.herd.IsolationLevel;
import java.util.Arrays;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the name of an isolation level. */
public final class IsolationLevelConverter implements ITypeConverter<IsolationLevel> {

    @Override
    public IsolationLevel convert(String text) {
        return Arrays.stream(IsolationLevel.values())
                .filter(level -> level.text().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        new TypeConversionException(
                                "'"
                                        + text
                                        + "' is not an isolation level, expected one of "
                                        + all()));
    }

    private static String all() {
        return Arrays.stream(IsolationLevel.values())
                .map(IsolationLevel::text)
                .collect(Collectors.joining(", "));
    }
}
