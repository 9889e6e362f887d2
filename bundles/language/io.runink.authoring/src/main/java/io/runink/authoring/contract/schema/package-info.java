/** Reads a contract's columns and nested fields from the components of its record. */
@NullMarked
package io.runink.authoring.contract.schema;

import org.jspecify.annotations.NullMarked;
