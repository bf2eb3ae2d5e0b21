package io.taffrail.service.start;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.ClassUtils;
import org.springframework.util.unit.DataSize;

/**
 * Describes in one sentence which value on which line Spring could not bind, and what is expected.
 */
final class InvalidValue {

    private static final Map<Class<?>, String> EXPECTED =
            Map.of(
                    Integer.class, "is not an integer",
                    Long.class, "is not an integer",
                    Boolean.class, "is not true or false",
                    Duration.class, "is not a duration: use a value such as 500ms, 30s or 5m",
                    DataSize.class, "is not a size: use a value such as 64KB or 10MB");

    private InvalidValue() {}

    /** The sentence, or null if Spring's own analysis is more informative. */
    static @Nullable String of(BindException failure) {
        Throwable innermost = failure;
        boolean hasWrongType = false;
        while (innermost.getCause() != null) {
            innermost = innermost.getCause();
            hasWrongType |= innermost instanceof ConversionException;
        }
        ConfigurationProperty property = failure.getProperty();
        if (property == null) {
            // A service's own validation message already names the property.
            return innermost instanceof IllegalArgumentException ? innermost.getMessage() : null;
        }
        Class<?> type = failure.getTarget().getType().resolve(Object.class);
        String why =
                hasWrongType
                        ? EXPECTED.get(ClassUtils.resolvePrimitiveIfNecessary(type))
                        : innermost.getMessage();
        // A PropertySourceOrigin would only repeat the property's name.
        boolean hasLocation = !(property.getOrigin() instanceof PropertySourceOrigin);
        String where = hasLocation ? property.getOrigin() + ": " : "";
        return why == null
                ? null
                : "%s%s %s %s".formatted(where, property.getName(), property.getValue(), why);
    }
}
