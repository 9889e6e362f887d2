/**
 * JSON, the representation of nested columns: decoding of strings and scalars, extraction by path,
 * and normalization to a contract. Used by validation, functions, commands and steps.
 */
@NullMarked
package io.runink.slice.json;

import org.jspecify.annotations.NullMarked;
