/**
 * The command-line service, the table of all commands, and the commands that are composed of
 * others. Depends on all other packages of this module.
 */
@NullMarked
package io.runink.cli;

import org.jspecify.annotations.NullMarked;
