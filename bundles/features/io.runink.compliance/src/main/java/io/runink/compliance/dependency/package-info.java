/** The services of other modules, grouped by purpose. Each is resolved when it is used. */
@NullMarked
package io.runink.compliance.dependency;

import org.jspecify.annotations.NullMarked;
