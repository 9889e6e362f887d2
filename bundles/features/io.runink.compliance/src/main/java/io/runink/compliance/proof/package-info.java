/** Proves, dataset by dataset, that no erasable data of a person remains. */
@NullMarked
package io.runink.compliance.proof;

import org.jspecify.annotations.NullMarked;
