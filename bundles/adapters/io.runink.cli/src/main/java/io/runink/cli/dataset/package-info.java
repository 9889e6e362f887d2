/**
 * Commands that read datasets without a contract: {@code head}, {@code profile}, {@code query},
 * {@code new} and {@code discover}.
 */
@NullMarked
package io.runink.cli.dataset;

import org.jspecify.annotations.NullMarked;
