/** Selects the plugin builds and settings that a run uses from start to finish. */
@NullMarked
package io.runink.control.lock;

import org.jspecify.annotations.NullMarked;
