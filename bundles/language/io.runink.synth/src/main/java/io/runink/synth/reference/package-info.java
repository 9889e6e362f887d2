/** References between datasets: the keys of existing rows that a foreign key may use. */
@NullMarked
package io.runink.synth.reference;

import org.jspecify.annotations.NullMarked;
