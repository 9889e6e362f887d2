@NullMarked
package io.runink.evolution.flow;

import org.jspecify.annotations.NullMarked;
