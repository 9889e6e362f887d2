/**
 * Pure functions that detect drift between a contract and incoming data, and propose a contract
 * that fits.
 */
@NullMarked
package io.runink.evolution.drift;

import org.jspecify.annotations.NullMarked;
