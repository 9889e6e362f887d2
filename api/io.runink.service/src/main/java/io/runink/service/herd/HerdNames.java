package io.runink.service.herd;

import io.runink.api.herd.Herd;
import io.runink.service.ServiceError;

/** Validates herd names. */
public final class HerdNames {

    private HerdNames() {}

    /** Returns the path of the file that defines a herd, relative to the workspace. */
    public static String file(String herd) {
        return "herd/" + herd + ".herd";
    }

    /** Rejects an invalid name. */
    public static void require(String name) {
        if (!Herd.validName(name)) {
            throw ServiceError.BAD_HERD_NAME.exception(
                    "herd name '"
                            + name
                            + "' is invalid, expected 1 to 63 characters of a-z, 0-9 and '-',"
                            + " starting with a letter and ending in a letter or digit",
                    "choose a name like 'my-data-herd'");
        }
    }
}
