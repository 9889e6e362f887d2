package io.runink.servicekit.file;

import io.runink.api.plugin.FileFormats;
import io.runink.service.ServiceError;

/** The name of an uploaded sample, and the scheme of the connector that reads it. */
public record SampleFile(String name, String scheme) {

    /** Validates a caller's file extension, such as {@code csv.gz}. */
    public static SampleFile of(String stem, String extension) {
        String name = stem + "." + extension;
        return FileFormats.of(name)
                .filter(_ -> extension.matches("[a-z0-9]+(\\.(gz|zip))?"))
                .map(it -> new SampleFile(name, it))
                .orElseThrow(() ->
                        ServiceError.WRONG_USAGE.exception(
                                "the format of the file is unknown, expected a name that ends in "
                                        + String.join(", ", FileFormats.endings()),
                                "rename the file, or save it in one of these formats"));
    }
}
