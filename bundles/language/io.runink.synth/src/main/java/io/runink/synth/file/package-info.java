/**
 * File handling: row formats, publishing a golden file with its labels, and reading existing rows.
 */
@NullMarked
package io.runink.synth.file;

import org.jspecify.annotations.NullMarked;
