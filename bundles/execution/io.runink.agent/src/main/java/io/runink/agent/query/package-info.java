/** Analyzes SQL queries for the compiler in an isolated process. */
@NullMarked
package io.runink.agent.query;

import org.jspecify.annotations.NullMarked;
