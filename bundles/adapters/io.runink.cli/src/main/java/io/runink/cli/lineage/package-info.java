/** Commands for pipelines, datasets and their lineage. */
@NullMarked
package io.runink.cli.lineage;

import org.jspecify.annotations.NullMarked;
