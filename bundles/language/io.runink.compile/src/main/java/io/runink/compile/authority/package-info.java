/**
 * Determines the secrets, hosts, programs and files that each node may use. Commands are validated
 * before type checking, and the rest is collected after lowering.
 */
@NullMarked
package io.runink.compile.authority;

import org.jspecify.annotations.NullMarked;
