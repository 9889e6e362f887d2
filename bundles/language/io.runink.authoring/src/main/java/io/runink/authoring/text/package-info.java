/**
 * Detects misleading characters and names in user-written text. Used by all readers in this module.
 */
@NullMarked
package io.runink.authoring.text;

import org.jspecify.annotations.NullMarked;
