package io.runink.api.command;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a service that a lower layer defines for its own needs, and that a higher layer may
 * provide. No other service may be called upward. If a callback that protects data is absent, its
 * caller must fail.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Callback {}
