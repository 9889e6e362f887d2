/** The built-in alert channels. */
@NullMarked
package io.runink.notify.channel;

import org.jspecify.annotations.NullMarked;
