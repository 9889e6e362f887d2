/** Writes a complete DAG as a jar, reads it back, and renders it as readable Java source. */
@NullMarked
package io.runink.compile.archive;

import org.jspecify.annotations.NullMarked;
