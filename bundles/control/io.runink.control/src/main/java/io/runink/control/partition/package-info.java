/** Partitioned runs: substitutes the partition key, and rejects unsuitable pipelines. */
@NullMarked
package io.runink.control.partition;

import org.jspecify.annotations.NullMarked;
