/** YAML and JSON trees that preserve key order and the source location of each value. */
@NullMarked
package io.runink.authoring.yaml;

import org.jspecify.annotations.NullMarked;
