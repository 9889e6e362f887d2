/**
 * Authorization: evaluates herd policies for a request. The Barn calls it through {@code
 * Authorizer}.
 */
@NullMarked
package io.runink.access;

import org.jspecify.annotations.NullMarked;
