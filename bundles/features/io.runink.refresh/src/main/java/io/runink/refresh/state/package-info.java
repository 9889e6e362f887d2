/** Decides the state of every dataset, from the runs that wrote it and its inputs. */
@NullMarked
package io.runink.refresh.state;

import org.jspecify.annotations.NullMarked;
