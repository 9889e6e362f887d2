/**
 * Command output: tables, numbers, colors and progress for users, and JSON documents for programs.
 * All commands write through this package.
 */
@NullMarked
package io.runink.cli.console;

import org.jspecify.annotations.NullMarked;
