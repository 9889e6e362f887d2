/** Internal values that services, agents and slices exchange about a run. */
@Export
@Version("1.1.0")
@NullMarked
package io.runink.support.run;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
