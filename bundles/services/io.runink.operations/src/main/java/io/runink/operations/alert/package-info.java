/** Validates the receivers of alerts. */
@NullMarked
package io.runink.operations.alert;

import org.jspecify.annotations.NullMarked;
