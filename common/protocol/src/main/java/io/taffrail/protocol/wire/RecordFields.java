package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a record as its components in order, with {@link FieldWriter}. A nullable component is
 * preceded by a flag, and an enum is one byte with its ordinal. A type with the methods {@code
 * write(FieldWriter)} and {@code read(FieldReader)} encodes itself.
 */
final class RecordFields {

    private record Codec(
            BiConsumer<FieldWriter, Object> writer,
            Function<FieldReader, @Nullable Object> reader) {}

    private static final Map<Class<?>, Codec> SCALARS =
            Map.of(
                    boolean.class,
                            new Codec((out, value) -> out.bool((Boolean) value), FieldReader::bool),
                    short.class, number(in -> (short) in.integer()),
                    Short.class, number(in -> (short) in.integer()),
                    int.class, number(FieldReader::integer),
                    Integer.class, number(FieldReader::integer),
                    long.class, number(FieldReader::number),
                    String.class,
                            new Codec((out, value) -> out.text((String) value), FieldReader::text),
                    byte[].class,
                            new Codec(
                                    (out, value) -> out.bytes((byte[]) value), FieldReader::bytes),
                    UUID.class,
                            new Codec((out, value) -> out.uuid((UUID) value), FieldReader::uuid));

    private static final ClassValue<Codec> CODECS =
            new ClassValue<>() {
                @Override
                protected Codec computeValue(Class<?> type) {
                    return SCALARS.containsKey(type) ? SCALARS.get(type) : ofClass(type);
                }
            };

    private RecordFields() {}

    static void write(FieldWriter out, Object record) {
        CODECS.get(record.getClass()).writer().accept(out, record);
    }

    static <T> T read(FieldReader in, Class<T> type) {
        return type.cast(Objects.requireNonNull(CODECS.get(type).reader().apply(in)));
    }

    private static Codec number(Function<FieldReader, @Nullable Object> reader) {
        return new Codec((out, value) -> out.number(((Number) value).longValue()), reader);
    }

    private static Codec ofClass(Class<?> type) {
        try {
            Method write = type.getDeclaredMethod("write", FieldWriter.class);
            Method read = type.getDeclaredMethod("read", FieldReader.class);
            write.setAccessible(true);
            read.setAccessible(true);
            return new Codec(
                    (out, value) -> call(() -> write.invoke(value, out)),
                    in -> call(() -> read.invoke(null, in)));
        } catch (NoSuchMethodException e) {
            return type.isEnum() ? ofEnum(type) : ofRecord(type);
        }
    }

    private static Codec ofEnum(Class<?> type) {
        List<Object> constants = List.of((Object[]) type.getEnumConstants());
        return new Codec(
                (out, value) -> out.u8(constants.indexOf(value)),
                in -> {
                    int ordinal = in.u8();
                    if (ordinal >= constants.size()) {
                        throw new IllegalArgumentException(
                                "unknown " + type.getSimpleName() + " " + ordinal);
                    }
                    return constants.get(ordinal);
                });
    }

    private static Codec ofRecord(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        List<Codec> codecs =
                Arrays.stream(components).map(each -> of(each.getAnnotatedType())).toList();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        var constructor = (Constructor<?>) call(() -> type.getDeclaredConstructor(types));
        return new Codec(
                (out, record) -> {
                    for (int i = 0; i < components.length; i++) {
                        Method accessor = components[i].getAccessor();
                        codecs.get(i).writer().accept(out, call(() -> accessor.invoke(record)));
                    }
                },
                in -> {
                    @Nullable Object[] values = new Object[components.length];
                    Arrays.setAll(values, i -> codecs.get(i).reader().apply(in));
                    return call(() -> constructor.newInstance(values));
                });
    }

    private static Codec of(AnnotatedType type) {
        Codec plain =
                type instanceof AnnotatedParameterizedType list
                        ? ofList(of(list.getAnnotatedActualTypeArguments()[0]))
                        : CODECS.get((Class<?>) type.getType());
        if (!type.isAnnotationPresent(Nullable.class)) {
            return plain;
        }
        return new Codec(
                (out, value) -> {
                    out.bool(value != null);
                    if (value != null) {
                        plain.writer().accept(out, value);
                    }
                },
                in -> in.bool() ? plain.reader().apply(in) : null);
    }

    private static Codec ofList(Codec element) {
        return new Codec(
                (out, list) -> out.list((List<?>) list, each -> element.writer().accept(out, each)),
                in -> in.list(() -> Objects.requireNonNull(element.reader().apply(in))));
    }

    private interface Reflection {
        Object run() throws ReflectiveOperationException;
    }

    private static Object call(Reflection call) {
        try {
            return call.run();
        } catch (ReflectiveOperationException e) {
            switch (e.getCause()) {
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }
}
