/** Compiles and checks all files of a workspace. */
@NullMarked
package io.runink.audit.check;

import org.jspecify.annotations.NullMarked;
