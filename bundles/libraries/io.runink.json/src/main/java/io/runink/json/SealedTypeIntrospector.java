package io.runink.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps sealed interfaces to polymorphic JSON with the discriminator {@code type}, so that the
 * records in {@code io.runink.api} need no JSON library annotations.
 */
final class SealedTypeIntrospector extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    private static final Pattern WORD_BOUNDARY = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

    /** Caches {@link Class#isSealed}, which resolves all permitted subclasses on every call. */
    private static final ClassValue<Boolean> SEALED =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    return type.isSealed();
                }
            };

    @Override
    public @Nullable TypeResolverBuilder<?> findTypeResolver(
            MapperConfig<?> config, AnnotatedClass type, JavaType baseType) {
        if (family(type.getRawType()).isEmpty()) {
            return super.findTypeResolver(config, type, baseType);
        }
        return new StdTypeResolverBuilder(
                JsonTypeInfo.Value.construct(
                        JsonTypeInfo.Id.NAME,
                        JsonTypeInfo.As.PROPERTY,
                        "type",
                        null,
                        false,
                        true,
                        null));
    }

    @Override
    public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
        Class<?> type = annotated.getRawType();
        if (!type.isInterface() || !SEALED.get(type)) {
            return super.findSubtypes(annotated);
        }
        return Arrays.stream(type.getPermittedSubclasses())
                .map(member -> new NamedType(member, kebab(member.getSimpleName())))
                .toList();
    }

    @Override
    public @Nullable String findTypeName(AnnotatedClass type) {
        return family(type.getRawType()).isPresent() && type.getRawType().isRecord()
                ? kebab(type.getRawType().getSimpleName())
                : super.findTypeName(type);
    }

    private static Optional<Class<?>> family(Class<?> type) {
        if (type.isInterface()) {
            return SEALED.get(type) ? Optional.of(type) : Optional.empty();
        }
        for (Class<?> implemented : type.getInterfaces()) {
            if (SEALED.get(implemented)) {
                return Optional.of(implemented);
            }
        }
        return Optional.empty();
    }

    private static String kebab(String name) {
        return WORD_BOUNDARY.matcher(name).replaceAll("-").toLowerCase(Locale.ROOT);
    }
}
