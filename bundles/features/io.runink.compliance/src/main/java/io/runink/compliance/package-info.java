/** Produces compliance reports, and finds and erases a person's data. */
@NullMarked
package io.runink.compliance;

import org.jspecify.annotations.NullMarked;
