/**
 * Services that parse scenario, contract, herd and policy files into models. Each component wraps a
 * parser from a subpackage.
 */
@NullMarked
package io.runink.authoring;

import org.jspecify.annotations.NullMarked;
