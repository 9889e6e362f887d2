/** Finds a person's rows, and plans, approves and performs their erasure. */
@NullMarked
package io.runink.compliance.erasure;

import org.jspecify.annotations.NullMarked;
