@org.jspecify.annotations.NullMarked
package io.runink.authoring.convert;
