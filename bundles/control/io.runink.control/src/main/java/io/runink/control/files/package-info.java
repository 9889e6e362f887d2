/** Watches the files that trigger deployments. */
@NullMarked
package io.runink.control.files;

import org.jspecify.annotations.NullMarked;
