/** Checks, previews, exports and deploys pipelines whose text is part of the request. */
@NullMarked
package io.runink.registry.draft;

import org.jspecify.annotations.NullMarked;
