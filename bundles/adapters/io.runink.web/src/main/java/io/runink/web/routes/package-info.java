/** The operations of the API, in one table for each group of services. */
@NullMarked
package io.runink.web.routes;

import org.jspecify.annotations.NullMarked;
