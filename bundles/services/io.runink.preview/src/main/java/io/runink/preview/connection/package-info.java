/** Tests of named connections. */
@NullMarked
package io.runink.preview.connection;

import org.jspecify.annotations.NullMarked;
