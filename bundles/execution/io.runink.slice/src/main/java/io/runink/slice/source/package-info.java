/**
 * Sources: files are decompressed and decoded to UTF-8, a connector reads their rows, and names and
 * values are normalized to the contract. Each source is an inlet of the pipeline.
 */
@NullMarked
package io.runink.slice.source;

import org.jspecify.annotations.NullMarked;
