/**
 * The Java compiler's view of contract files: source text, locations of declarations and
 * annotations, and annotation values. No user class is loaded.
 */
@NullMarked
package io.runink.authoring.contract.source;

import org.jspecify.annotations.NullMarked;
