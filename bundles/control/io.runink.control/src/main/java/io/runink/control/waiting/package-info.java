/** Waits for services, capacity and further attempts. */
@NullMarked
package io.runink.control.waiting;

import org.jspecify.annotations.NullMarked;
