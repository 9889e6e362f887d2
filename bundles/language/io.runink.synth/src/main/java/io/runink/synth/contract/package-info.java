/** Builds the row generator from contracts and the DAG that enforces them, once per golden file. */
@NullMarked
package io.runink.synth.contract;

import org.jspecify.annotations.NullMarked;
