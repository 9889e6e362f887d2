/**
 * Audits a scenario for the CLI. It dry-runs the golden data, compares rejections with the labels,
 * finds schema drift and unmarked personal data, and reports in JUnit XML or HTML.
 */
@NullMarked
package io.runink.audit;

import org.jspecify.annotations.NullMarked;
