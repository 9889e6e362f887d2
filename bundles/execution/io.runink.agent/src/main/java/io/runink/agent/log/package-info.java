/** The output of the programs and steps of runs: its capture, redaction and storage. */
@NullMarked
package io.runink.agent.log;

import org.jspecify.annotations.NullMarked;
