package io.runink.spi.contract;

import aQute.bnd.annotation.spi.ServiceProvider;
import io.runink.api.contract.Action;
import io.runink.api.contract.RuleClass;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.osgi.annotation.bundle.Attribute;
import org.osgi.annotation.bundle.Capability;

/**
 * Declares a {@link CheckFactory}. The build converts this annotation to jar metadata. The kernel
 * reads the metadata without loading the class, and slices use it to find the class.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
@Capability(namespace = "runink.check")
@ServiceProvider(value = CheckFactory.class, resolution = "optional")
public @interface CheckPlugin {

    /** The kind of check, in kebab-case; unique among installed plugins. */
    @Attribute
    String kind();

    /** The scope of rules of this kind. */
    @Attribute
    RuleClass category();

    /** Qualified names of the contract annotations that use it. */
    @Attribute
    String[] annotations();

    /** The allowed violation actions; empty for all that the category allows. */
    @Attribute
    Action[] actions() default {};

    /** A one-sentence description for the reference documentation. */
    @Attribute
    String summary() default "";

    /** The supported {@code DataType} kinds, in lowercase; empty for all. */
    @Attribute
    String[] types() default {};

    /** The settings record, whose components are annotated with {@code @Setting}. */
    @Attribute
    Class<? extends Record> settings() default Record.class;
}
