/**
 * Schema inference for the CLI: proposes a contract from a dataset's profile or from the schema
 * that its system declares.
 */
@NullMarked
package io.runink.discover;

import org.jspecify.annotations.NullMarked;
