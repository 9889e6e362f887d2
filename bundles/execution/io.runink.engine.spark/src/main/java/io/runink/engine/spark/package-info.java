/**
 * Executes tasks on Apache Spark. This code runs in a separate process with the cluster's jars on
 * its class path, and uses only Datasets, which are also available on restricted clusters.
 */
@NullMarked
package io.runink.engine.spark;

import org.jspecify.annotations.NullMarked;
