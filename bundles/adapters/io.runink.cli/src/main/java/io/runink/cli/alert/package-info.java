/** Commands for alerts and their receivers, and their screens. */
@NullMarked
package io.runink.cli.alert;

import org.jspecify.annotations.NullMarked;
