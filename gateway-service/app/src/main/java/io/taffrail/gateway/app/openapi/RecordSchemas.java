package io.taffrail.gateway.app.openapi;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.jackson.ModelResolver;
import io.swagger.v3.core.jackson.TypeNameResolver;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Derives schemas from the records of the controllers. Unlike Swagger's resolver, it reads
 * JSpecify's {@link Nullable}, and keeps records with the same simple name apart.
 */
@SuppressWarnings("rawtypes") // Swagger's model has raw types.
public final class RecordSchemas extends ModelResolver {

    public RecordSchemas() {
        super(Json31.mapper().rebuild().build(), new Names());
        openapi31(true);
    }

    @Override
    public @Nullable Schema resolve(
            AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> next) {
        Class<?> raw = objectMapper().constructType(type.getType()).getRawClass();
        if (JsonNode.class.isAssignableFrom(raw) || raw == Object.class) {
            return anyValue();
        }
        Schema resolved = super.resolve(type, context, next);
        if (resolved != null && raw.isRecord()) {
            String reference = resolved.get$ref();
            Schema<?> model =
                    reference == null
                            ? resolved
                            : context.getDefinedModels()
                                    .get(reference.substring(reference.lastIndexOf('/') + 1));
            if (model != null && model.getProperties() != null) {
                addNullness(model, raw);
            }
        }
        return resolved;
    }

    private static Schema<?> anyValue() {
        return new JsonSchema().$ref("JsonValue");
    }

    private static void addNullness(Schema<?> model, Class<?> record) {
        List<String> required = new ArrayList<>();
        for (RecordComponent component : record.getRecordComponents()) {
            JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
            String name = renamed == null ? component.getName() : renamed.value();
            boolean isRawJson = component.getAccessor().isAnnotationPresent(JsonRawValue.class);
            Schema<?> property = isRawJson ? anyValue() : model.getProperties().get(name);
            if (property != null) {
                model.addProperty(name, withNulls(property, component.getAnnotatedType()));
                if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                    required.add(name);
                }
            }
        }
        model.setRequired(required);
    }

    /** A record is resolved once for each use, so a schema may already be nullable. */
    private static Schema<?> withNulls(Schema<?> schema, java.lang.reflect.AnnotatedType type) {
        if (schema.getAnyOf() != null) {
            return schema;
        }
        if (type instanceof AnnotatedParameterizedType generic) {
            var element = List.of(generic.getAnnotatedActualTypeArguments()).getLast();
            if (schema.getItems() != null) {
                schema.setItems(withNulls(schema.getItems(), element));
            } else if (schema.getAdditionalProperties() instanceof Schema<?> values) {
                schema.setAdditionalProperties(withNulls(values, element));
            }
        }
        return type.isAnnotationPresent(Nullable.class)
                ? new JsonSchema().anyOf(List.of(schema, new JsonSchema().types(Set.of("null"))))
                : schema;
    }

    /** The resources of the admin API keep their simple names. */
    private static final class Names extends TypeNameResolver {
        private final Map<String, Class<?>> owners = new ConcurrentHashMap<>();

        @Override
        protected String getNameOfClass(Class<?> type) {
            String name = qualify(type);
            Class<?> other = owners.putIfAbsent(name, type);
            if (other != null && other != type && type.isRecord()) {
                throw new IllegalStateException(
                        "%s and %s have the same OpenAPI name %s. Rename one of them."
                                .formatted(type.getName(), other.getName(), name));
            }
            return name;
        }

        private static String qualify(Class<?> type) {
            String name = type.getSimpleName();
            String outer =
                    type.getEnclosingClass() == null
                            ? ""
                            : type.getEnclosingClass().getSimpleName();
            if (outer.equals("Requests")) {
                return name + "Request";
            }
            if (type.getPackageName().startsWith("io.taffrail.controller")) {
                return "Controller" + name;
            }
            if (type.getPackageName().startsWith("io.taffrail.gateway.dashboard")) {
                String subject = outer.replaceFirst("(Views?|Controller)$", "");
                return "Dashboard" + (name.startsWith(subject) ? "" : subject) + name;
            }
            return name;
        }
    }
}
