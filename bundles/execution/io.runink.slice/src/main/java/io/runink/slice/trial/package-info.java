/** Tests a connector against a user's system. */
@NullMarked
package io.runink.slice.trial;

import org.jspecify.annotations.NullMarked;
