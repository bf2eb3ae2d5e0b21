package io.taffrail.gateway.body;

import com.fasterxml.jackson.annotation.Nulls;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.text.JsonScanner;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the body of a control request into a Java record. An unknown field is rejected by name, as
 * in Confluent's REST Proxy, because the request would not do what the client expects. Topic
 * records must not pass through here, because their values are stored byte for byte.
 */
public final class JsonBody {

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.FAIL))
                    // An empty string would become null, which means "apply", "default" or
                    // "remove".
                    .withCoercionConfigDefaults(coercions ->
                            coercions.setCoercion(
                                    CoercionInputShape.EmptyString, CoercionAction.Fail))
                    .addHandler(new IgnoreUnknownNulls())
                    .build();

    private JsonBody() {}

    /**
     * Ignores unknown fields that are null, because clients send null for the fields that they
     * omit.
     */
    private static final class IgnoreUnknownNulls extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                ValueDeserializer<?> deserializer,
                Object target,
                String name) {
            return parser.currentToken() == JsonToken.VALUE_NULL;
        }
    }

    /**
     * @param invalidValue the API's error for a field of the wrong type
     * @throws ProblemException naming the field
     */
    public static <T> T read(byte[] text, Class<T> type, Function<String, Problem> invalidValue) {
        return read(text, type, invalidValue, Problem::unprocessable);
    }

    private static <T> T read(
            byte[] text,
            Class<T> type,
            Function<String, Problem> invalidValue,
            Function<String, Problem> unknownField) {
        JsonFault fault = JsonFault.of(text, 0, text.length);
        if (fault != null) {
            throw new ProblemException(
                    Problem.badRequest("The request body is not JSON at " + fault));
        }
        try {
            T request = JSON.readValue(text, type);
            if (request == null) {
                throw new ProblemException(
                        Problem.badRequest("The request body is null. Send a JSON object."));
            }
            return request;
        } catch (UnrecognizedPropertyException e) {
            throw new ProblemException(unknownField.apply(unknown(e)));
        } catch (DatabindException e) {
            throw new ProblemException(
                    e.getPath().isEmpty()
                            ? Problem.badRequest(mismatch(e))
                            : invalidValue.apply(mismatch(e)));
        } catch (JacksonException e) {
            if (String.valueOf(e.getOriginalMessage()).startsWith("Duplicate")) {
                throw new ProblemException(
                        Problem.badRequest(e.getOriginalMessage() + ". Specify each field once."));
            }
            throw new ProblemException(
                    Problem.badRequest(
                            "The value of "
                                    + path(e)
                                    + " exceeds the size limit of the JSON parser."));
        }
    }

    /**
     * Reads a body that may be empty, for the APIs that reject every invalid body with status 400.
     */
    public static <T> T readOptional(byte[] text, Class<T> type) {
        return read(orEmptyObject(text), type, Problem::badRequest, Problem::badRequest);
    }

    public static byte[] orEmptyObject(byte[] text) {
        return JsonScanner.skipSpace(text, 0, text.length) == text.length
                ? new byte[] {'{', '}'}
                : text;
    }

    private static String unknown(UnrecognizedPropertyException e) {
        String known =
                e.getKnownPropertyIds().stream()
                        .map(String::valueOf)
                        .collect(Collectors.toCollection(TreeSet::new))
                        .stream()
                        .collect(Collectors.joining(", "));
        return "Unrecognized field: "
                + path(e)
                + (known.isEmpty()
                        ? ". This request has no fields."
                        : ". The valid fields are " + known + ".");
    }

    private static String mismatch(DatabindException e) {
        String path = path(e);
        String what = path.isEmpty() ? "the request body" : path;
        if (e instanceof InvalidNullException) {
            return what + " must not be null.";
        }
        String found = e instanceof InvalidFormatException format ? " " + format.getValue() : "";
        Class<?> wanted =
                e instanceof MismatchedInputException other ? other.getTargetType() : null;
        return "Invalid value" + found + " for " + what + ". Expected " + describe(wanted) + ".";
    }

    private static String describe(@Nullable Class<?> type) {
        if (type == null) {
            return "a value of another type";
        }
        if (type == Integer.class || type == int.class || type == Long.class) {
            return "an integer";
        }
        if (type == Boolean.class || type == boolean.class) {
            return "true or false";
        }
        if (type == String.class) {
            return "a string";
        }
        return Collection.class.isAssignableFrom(type) ? "an array" : "an object";
    }

    /** The path of the invalid value, such as {@code data[1].name}. */
    private static String path(JacksonException e) {
        var path = new StringBuilder();
        List<JacksonException.Reference> steps = e.getPath();
        for (JacksonException.Reference step : steps) {
            if (step.getPropertyName() == null) {
                path.append('[').append(step.getIndex()).append(']');
            } else {
                path.append(path.isEmpty() ? "" : ".").append(step.getPropertyName());
            }
        }
        return path.toString();
    }
}
