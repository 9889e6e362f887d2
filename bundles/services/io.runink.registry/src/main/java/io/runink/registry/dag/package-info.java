/** Compiles, uploads and records DAGs. */
@NullMarked
package io.runink.registry.dag;

import org.jspecify.annotations.NullMarked;
