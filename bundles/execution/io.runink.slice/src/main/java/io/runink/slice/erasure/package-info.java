/** The part of an erasure that needs connectors: deleting rows from tables and copying files. */
@NullMarked
package io.runink.slice.erasure;

import org.jspecify.annotations.NullMarked;
