/** Builds and signs the compliance reports. */
@NullMarked
package io.runink.compliance.report;

import org.jspecify.annotations.NullMarked;
