/** Compares a compiled project with the deployments, contracts and bookmarks of its herd. */
@NullMarked
package io.runink.delivery.plan;

import org.jspecify.annotations.NullMarked;
