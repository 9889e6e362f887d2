/** The pipelines that have run, their inputs and their personal columns. */
@NullMarked
package io.runink.compliance.pipeline;

import org.jspecify.annotations.NullMarked;
