/** Finds and removes personal values and rows in local files. */
@NullMarked
package io.runink.compliance.file;

import org.jspecify.annotations.NullMarked;
