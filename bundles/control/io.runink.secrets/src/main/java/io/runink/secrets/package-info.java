/** The vault: envelope encryption of secrets, so that the Barn stores ciphertext only. */
@NullMarked
package io.runink.secrets;

import org.jspecify.annotations.NullMarked;
