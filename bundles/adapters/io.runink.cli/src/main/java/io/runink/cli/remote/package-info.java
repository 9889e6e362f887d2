/** Signs in to remote servers and executes commands on them. */
@NullMarked
package io.runink.cli.remote;

import org.jspecify.annotations.NullMarked;
