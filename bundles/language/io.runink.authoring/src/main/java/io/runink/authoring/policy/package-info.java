/** Reads policy files, written in TOML, for {@code PolicyReader}. */
@NullMarked
package io.runink.authoring.policy;

import org.jspecify.annotations.NullMarked;
