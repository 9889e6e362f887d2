/** The parts of generated scenarios. */
@NullMarked
package io.runink.preview.scenario;

import org.jspecify.annotations.NullMarked;
