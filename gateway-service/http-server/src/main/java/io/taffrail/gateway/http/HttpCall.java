package io.taffrail.gateway.http;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.text.Utf8;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * An HTTP request and its response. The query is parsed here, because the container would consume
 * the body of a form post as parameters, and {@code curl -d} sends records in such posts.
 */
public final class HttpCall {

    private static final String JSON = "application/json";
    private static final int OTHER_HEADERS_BYTES = 1_024;
    private static final String CALLER = CallerAccess.class.getName();

    /** The prefix of a WebSocket subprotocol that carries a token in URL-safe Base64. */
    public static final String BEARER_PROTOCOL = "base64url.bearer.authorization.taffrail.io.";

    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private final List<String> segments;
    private final List<String[]> query;

    public HttpCall(HttpServletRequest request, HttpServletResponse response) {
        this(request, response, request.getQueryString());
    }

    /** For a request whose query is not meant for this server, and may be malformed. */
    public static HttpCall withoutQuery(HttpServletRequest request, HttpServletResponse response) {
        return new HttpCall(request, response, null);
    }

    private HttpCall(
            HttpServletRequest request, HttpServletResponse response, @Nullable String query) {
        this.request = request;
        this.response = response;
        this.segments = segments(request.getRequestURI());
        this.query = pairs(query);
    }

    public HttpServletRequest request() {
        return request;
    }

    public HttpServletResponse response() {
        return response;
    }

    public CallerAccess caller() {
        return caller(request);
    }

    /**
     * Rejects a caller who lacks the permission.
     *
     * @throws ProblemException 403, or 401 for an unauthenticated caller
     */
    public void require(Operation operation, ResourceKind kind, String name) {
        Rejection rejection = caller().rejection(operation, kind, name);
        if (rejection != null) {
            throw new ProblemException(Problem.of(rejection));
        }
    }

    /**
     * @throws IllegalStateException if no filter has identified the caller
     */
    public static CallerAccess caller(HttpServletRequest request) {
        if (request.getAttribute(CALLER) instanceof CallerAccess caller) {
            return caller;
        }
        throw new IllegalStateException("the request has no caller");
    }

    /** The caller of the request that this thread handles in a Spring controller. */
    public static CallerAccess callerOfThread() {
        if (RequestContextHolder.currentRequestAttributes()
                instanceof ServletRequestAttributes now) {
            return caller(now.getRequest());
        }
        throw new IllegalStateException("this thread is not handling an HTTP request");
    }

    /** The client id for quotas, like that of a Kafka client; empty if there is none. */
    public static String clientId(HttpServletRequest request) {
        String id = request.getHeader("Kafka-Client-Id");
        return id == null ? "" : id;
    }

    /** Must be called before the request reaches an endpoint. */
    public static void setCaller(HttpServletRequest request, CallerAccess caller) {
        request.setAttribute(CALLER, caller);
    }

    public String method() {
        return request.getMethod();
    }

    public String path() {
        return request.getRequestURI();
    }

    /** The decoded segments of the path. */
    public List<String> segments() {
        return segments;
    }

    public @Nullable String header(String name) {
        return request.getHeader(name);
    }

    /** The first value of that query parameter, or null. */
    public @Nullable String query(String name) {
        for (String[] pair : query) {
            if (pair[0].equals(name)) {
                return pair[1];
            }
        }
        return null;
    }

    public String query(String name, String otherwise) {
        String value = query(name);
        return value == null ? otherwise : value;
    }

    public List<String> queryAll(String name) {
        return query.stream().filter(pair -> pair[0].equals(name)).map(pair -> pair[1]).toList();
    }

    /** A boolean parameter. It is true if it has no value. */
    public boolean flag(String name) {
        String value = query(name, "false");
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "", "true", "1", "yes", "on" -> true;
            case "false", "0", "no", "off" -> false;
            default ->
                    throw new ProblemException(
                            Problem.badRequest(
                                    "Invalid " + name + " '" + value + "'. Use true or false."));
        };
    }

    /**
     * @param parse returns null for an invalid value
     * @param allowed the valid values, for the error message
     */
    public <T> T option(
            String name, T otherwise, Function<String, @Nullable T> parse, String allowed) {
        String text = query(name);
        T value = text == null ? otherwise : parse.apply(text);
        if (value == null) {
            throw new ProblemException(
                    Problem.badRequest("unknown " + name + "=" + text + ": use " + allowed));
        }
        return value;
    }

    public DataFormat dataFormat(String name) {
        return option(name, DataFormat.AUTO, DataFormat::parse, DataFormat.NAMES);
    }

    public int number(String name, int otherwise, int min, int max) {
        return (int) longNumber(name, otherwise, min, max);
    }

    public long longNumber(String name, long otherwise, long min, long max) {
        String value = query(name);
        if (value == null) {
            return otherwise;
        }
        try {
            long number = Long.parseLong(value);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, with the valid range.
        }
        throw new ProblemException(
                Problem.badRequest(
                        name + "=" + value + " is not a number from " + min + " to " + max));
    }

    /** The media type of the body without its parameters, in lower case; empty when none. */
    public String mediaType() {
        String type = request.getContentType();
        if (type == null) {
            return "";
        }
        int semicolon = type.indexOf(';');
        return (semicolon < 0 ? type : type.substring(0, semicolon))
                .strip()
                .toLowerCase(Locale.ROOT);
    }

    /** Whether the Accept header lists the type explicitly. A wildcard does not count. */
    public boolean accepts(String mediaType) {
        var headers = request.getHeaders("Accept");
        while (headers.hasMoreElements()) {
            if (headers.nextElement().toLowerCase(Locale.ROOT).contains(mediaType)) {
                return true;
            }
        }
        return false;
    }

    /** The value of a preference (RFC 7240): empty if it has no value, null if it is absent. */
    public @Nullable String preference(String name) {
        var headers = request.getHeaders("Prefer");
        while (headers.hasMoreElements()) {
            for (String part : headers.nextElement().split("[,;]", -1)) {
                String[] pair = part.strip().split("=", 2);
                if (pair[0].strip().equalsIgnoreCase(name)) {
                    return pair.length == 1 ? "" : pair[1].strip().replace("\"", "");
                }
            }
        }
        return null;
    }

    public void json(int status, byte[] body) throws IOException {
        send(status, JSON, body, body.length);
    }

    /** Sends JSON with the REST proxy's media type, unless the client requests plain JSON. */
    public void proxyJson(byte[] body) throws IOException {
        boolean isPlain = accepts(JSON) && !accepts("application/vnd.kafka");
        send(200, isPlain ? JSON : ProxyErrors.MEDIA_TYPE, body, body.length);
    }

    public void send(int status, String mediaType, byte[] body, int length) throws IOException {
        response.setStatus(status);
        response.setContentType(mediaType);
        response.setContentLength(length);
        response.getOutputStream().write(body, 0, length);
    }

    /**
     * Marks the response as a stream. Otherwise nginx buffers several kilobytes, which delays
     * records that were already sent.
     */
    public static void disableProxyBuffering(HttpServletResponse response) {
        response.setHeader("X-Accel-Buffering", "no");
    }

    public void empty(int status) {
        response.setStatus(status);
    }

    public void problem(Problem problem) throws IOException {
        ProxyErrors.respondWithProblem(request, response, problem);
    }

    /**
     * Sets {@code Kafka-Next}. Tomcat would respond to an oversized header with an empty 500.
     *
     * @throws ProblemException if the token exceeds the limit for response headers
     */
    public void nextPosition(String token) {
        String limit = request.getServletContext().getInitParameter("response-header-size");
        if (limit != null
                && token.length() + OTHER_HEADERS_BYTES > DataSize.parse(limit).toBytes()) {
            throw new ProblemException(
                    Problem.badRequest(
                            "The next position has %d bytes, and response headers are limited to %s. Read fewer partitions per request, or raise server.tomcat.max-http-response-header-size."
                                    .formatted(token.length(), limit)));
        }
        response.setHeader("Kafka-Next", token);
    }

    /** The decoded segments of a path. */
    public static List<String> segments(String uri) {
        List<String> segments = new ArrayList<>(6);
        int from = 1;
        while (from < uri.length()) {
            int slash = uri.indexOf('/', from);
            int to = slash < 0 ? uri.length() : slash;
            segments.add(decode(uri.substring(from, to).replace("+", "%2B")));
            from = to + 1;
        }
        return segments;
    }

    /** The decoded names and values of a query. */
    public static List<String[]> pairs(@Nullable String text) {
        List<String[]> pairs = new ArrayList<>();
        if (text == null) {
            return pairs;
        }
        for (String part : text.split("&", -1)) {
            if (!part.isEmpty()) {
                int equals = part.indexOf('=');
                String name = equals < 0 ? part : part.substring(0, equals);
                String value = equals < 0 ? "" : part.substring(equals + 1);
                pairs.add(new String[] {decode(name), decode(value)});
            }
        }
        return pairs;
    }

    private static String decode(String text) {
        if (text.indexOf('%') < 0 && text.indexOf('+') < 0) {
            return text;
        }
        byte[] bytes;
        try {
            // Decodes as Latin-1 first, because the decoder would silently replace invalid UTF-8.
            String raw =
                    new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            bytes =
                    URLDecoder.decode(raw, StandardCharsets.ISO_8859_1)
                            .getBytes(StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(
                    Problem.badRequest(
                            "'"
                                    + text
                                    + "' has a % that is not followed by two hexadecimal digits"));
        }
        if (!Utf8.isValid(bytes, 0, bytes.length)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "'"
                                    + text
                                    + "' is not UTF-8: percent-encode text as UTF-8, and send a binary key as base64"));
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
