/** The language server, which checks scenario and contract files as the user types. */
@NullMarked
package io.runink.cli.editor;

import org.jspecify.annotations.NullMarked;
