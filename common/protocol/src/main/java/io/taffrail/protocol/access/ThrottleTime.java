package io.taffrail.protocol.access;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Accesses the {@code throttleTimeMs} field, which most Kafka responses have but no common
 * supertype declares.
 */
final class ThrottleTime {

    private static final ClassValue<@Nullable Field> FIELDS =
            new ClassValue<>() {
                @Override
                protected @Nullable Field computeValue(Class<?> type) {
                    return Field.of(type);
                }
            };

    private record Field(MethodHandle getter, MethodHandle setter) {

        static @Nullable Field of(Class<?> type) {
            var lookup = MethodHandles.publicLookup();
            try {
                return new Field(
                        lookup.findVirtual(type, "throttleTimeMs", MethodType.methodType(int.class))
                                .asType(MethodType.methodType(int.class, ApiMessage.class)),
                        lookup.findVirtual(
                                        type,
                                        "setThrottleTimeMs",
                                        MethodType.methodType(type, int.class))
                                .asType(
                                        MethodType.methodType(
                                                void.class, ApiMessage.class, int.class)));
            } catch (NoSuchMethodException | IllegalAccessException absent) {
                return null;
            }
        }
    }

    private ThrottleTime() {}

    /** Returns 0 if the response has no such field. */
    static int of(ApiMessage response) {
        Field field = FIELDS.get(response.getClass());
        if (field == null) {
            return 0;
        }
        try {
            return (int) field.getter.invokeExact(response);
        } catch (Throwable failure) {
            throw new IllegalStateException("throttleTimeMs cannot be read", failure);
        }
    }

    /** Does nothing if the response has no such field. */
    static void set(ApiMessage response, int ms) {
        Field field = FIELDS.get(response.getClass());
        if (field == null) {
            return;
        }
        try {
            field.setter.invokeExact(response, ms);
        } catch (Throwable failure) {
            throw new IllegalStateException("throttleTimeMs cannot be set", failure);
        }
    }
}
