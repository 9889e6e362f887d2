package io.runink.compliance.proof;

/**
 * Shows that an item has no erasable data of a person. Each kind has a private constructor, and a
 * factory that checks its condition.
 */
sealed interface Evidence permits Searched, Rebuilt, NotPersonal, Attested {

    Item item();

    /** Returns a sentence for the certificate. */
    String detail();
}
