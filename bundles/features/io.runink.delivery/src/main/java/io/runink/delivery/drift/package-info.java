/** Compares contracts with the data that arrives, and adopts the differences. */
@NullMarked
package io.runink.delivery.drift;

import org.jspecify.annotations.NullMarked;
