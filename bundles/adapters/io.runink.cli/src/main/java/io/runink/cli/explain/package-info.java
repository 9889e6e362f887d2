/** {@code runi explain}: a DAG and its plan as text and as an SVG picture. */
@NullMarked
package io.runink.cli.explain;

import org.jspecify.annotations.NullMarked;
