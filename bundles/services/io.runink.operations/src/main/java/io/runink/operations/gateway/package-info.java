/** Translates the records of the Barn into changes of API resources. */
@NullMarked
package io.runink.operations.gateway;

import org.jspecify.annotations.NullMarked;
