/** Commands for scenario files, and the options that specify a pipeline. */
@NullMarked
package io.runink.cli.scenario;

import org.jspecify.annotations.NullMarked;
