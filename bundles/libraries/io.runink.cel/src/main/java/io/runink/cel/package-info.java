/**
 * Common Expression Language expressions over columns. They are parsed by Google's library, checked
 * against Runink's types and evaluated over Arrow columns. See {@code
 * docs/reference/expressions.md} for the language.
 */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.cel;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
