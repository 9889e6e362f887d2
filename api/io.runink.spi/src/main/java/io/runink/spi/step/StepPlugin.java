package io.runink.spi.step;

import aQute.bnd.annotation.spi.ServiceProvider;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.osgi.annotation.bundle.Attribute;
import org.osgi.annotation.bundle.Capability;

/**
 * Declares a {@link StepFactory}. The build converts this annotation to jar metadata. The kernel
 * reads the metadata without loading the class, and slices use it to find the class. The attributes
 * are described in {@code io.runink.api.plugin.StepDescriptor}. Slices read the annotation at run
 * time to see whether the step spills when they allocate memory.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Capability(namespace = "runink.step")
@ServiceProvider(value = StepFactory.class, resolution = "optional")
public @interface StepPlugin {

    /** The name used in scenarios, in lowercase kebab-case; unique among installed plugins. */
    @Attribute
    String name();

    /** A one-sentence description for the reference documentation. */
    @Attribute
    String summary();

    /** How the output contract is derived from the input. */
    @Attribute
    StepShape shape();

    /** Properties of the step in addition to its shape. */
    @Attribute
    StepTrait[] traits() default {};

    /** The minimum number of inputs. */
    @Attribute
    int inputsMin() default 1;

    /** The maximum number of inputs; 0 for no limit. */
    @Attribute
    int inputsMax() default 1;

    /** Parameters, each {@code name=type:required|optional:description}; see StepParameter. */
    @Attribute
    String[] parameters() default {};

    /** The parameter that receives a tag's second positional argument; empty for none. */
    @Attribute
    String positional() default "";

    /** Cucumber expressions that invoke this step; see StepDescriptor. */
    @Attribute
    String[] sentences() default {};

    /** Whether it may need scratch space on disk. */
    @Attribute
    boolean spills() default false;

    /** The minimum memory of the step's slice, in MiB; 0 for the default. */
    @Attribute
    int memoryMib() default 0;

    /** The settings record, whose components are annotated with {@code @Setting}. */
    @Attribute
    Class<? extends Record> settings() default Record.class;
}
