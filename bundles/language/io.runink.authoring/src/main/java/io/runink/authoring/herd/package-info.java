/** Reads herd definitions, written in TOML, for {@code HerdReader}. */
@NullMarked
package io.runink.authoring.herd;

import org.jspecify.annotations.NullMarked;
