/** Defines API operations, and binds their parameters to the request records of services. */
@NullMarked
package io.runink.web.operation;

import org.jspecify.annotations.NullMarked;
