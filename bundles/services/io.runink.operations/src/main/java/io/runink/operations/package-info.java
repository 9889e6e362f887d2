/** Manages runs, deployments, alerts, herds, policies, plugins and nodes. */
@NullMarked
package io.runink.operations;

import org.jspecify.annotations.NullMarked;
