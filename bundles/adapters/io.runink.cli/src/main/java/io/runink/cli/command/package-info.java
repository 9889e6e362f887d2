/** Support shared by all commands: the session, path resolution and common options. */
@NullMarked
package io.runink.cli.command;

import org.jspecify.annotations.NullMarked;
