/**
 * Translates Open Data Contract Standard documents to equivalent Java records, so that both formats
 * compile together.
 */
@NullMarked
package io.runink.authoring.odcs.record;

import org.jspecify.annotations.NullMarked;
