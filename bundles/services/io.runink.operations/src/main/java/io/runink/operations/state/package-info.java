/** Decides the state of every dataset, from the runs that wrote it and its inputs. */
@NullMarked
package io.runink.operations.state;

import org.jspecify.annotations.NullMarked;
