/** Authenticates network callers by browser session, program token, or the owner's link. */
@NullMarked
package io.runink.signin;

import org.jspecify.annotations.NullMarked;
