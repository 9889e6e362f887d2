/**
 * Tamper-evident logs, as in Certificate Transparency: RFC 6962 Merkle trees, C2SP signed
 * checkpoints, inclusion and consistency proofs, and a verifier that requires only the JDK.
 */
@Export
@Version("1.0.0")
@NullMarked
package io.runink.ledger;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
