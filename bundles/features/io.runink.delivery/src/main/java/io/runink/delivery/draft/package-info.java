/** Checks, previews, exports and deploys pipelines whose text is part of the request. */
@NullMarked
package io.runink.delivery.draft;

import org.jspecify.annotations.NullMarked;
