/**
 * Generates synthetic golden files from contracts. This package contains the service that the CLI
 * calls and the loop over rows; subpackages contain the rest.
 */
@NullMarked
package io.runink.synth;

import org.jspecify.annotations.NullMarked;
