/** Records, approves and compares the contracts and DAGs of each herd. */
@NullMarked
package io.runink.registry;

import org.jspecify.annotations.NullMarked;
