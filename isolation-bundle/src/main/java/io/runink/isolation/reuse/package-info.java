/** Freezes a slice between claims, and verifies from outside that it has retained no access. */
@NullMarked
package io.runink.isolation.reuse;

import org.jspecify.annotations.NullMarked;
