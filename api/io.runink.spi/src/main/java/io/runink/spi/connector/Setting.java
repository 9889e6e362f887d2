package io.runink.spi.connector;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares an integer setting of a plugin. It annotates an {@code int} or {@code long} component of
 * the record specified in the {@code settings} of a connector, check or step. The setting's name is
 * the component's name in kebab-case. Out-of-range values never reach the plugin.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {

    /** The description, including the unit: {@code maximum number of rows in a batch}. */
    String value();

    /** The default value. */
    long standard();

    /** The minimum value. */
    long min() default 0;

    /** The maximum value. */
    long max();
}
