package io.taffrail.gateway.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.text.TextDecoder;
import io.taffrail.text.TextException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Locale;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/**
 * Passes a text body and the charset of its Content-Type to {@link TextDecoder}. The caller's
 * parser must reject invalid UTF-8.
 */
public final class TextBody {

    public static final TextDecoder DECODER =
            new TextDecoder("the body", "charset=%s in Content-Type");

    private TextBody() {}

    /** The whole body, with the limit of {@link RequestBody#read}. */
    public static byte[] read(HttpServletRequest request, int bytesMax) throws IOException {
        requireKnownCharset(request.getContentType());
        return utf8(RequestBody.read(request, bytesMax), request.getContentType());
    }

    /** Converts a body that was already read. */
    public static byte[] utf8(byte[] body, @Nullable String contentType) throws IOException {
        return open(new ByteArrayInputStream(body), contentType).readAllBytes();
    }

    /**
     * Streams the body. Opening reads nothing, and reading throws {@link ProblemException} at
     * invalid text.
     */
    public static InputStream open(HttpServletRequest request) {
        RequestBody.requireKnownEncoding(request);
        return new Decoded(() -> RequestBody.open(request), declared(request.getContentType()));
    }

    /** Converts a stream that is already limited or decompressed. */
    static InputStream open(InputStream body, @Nullable String contentType) {
        return new Decoded(() -> body, declared(contentType));
    }

    /** Rejects an unknown charset, without reading the body. */
    static void requireKnownCharset(@Nullable String contentType) {
        declared(contentType);
    }

    /** The content type of the converted text that {@link #read} returns. */
    public static String typeInUtf8(String contentType) {
        Charset declared = declared(contentType);
        return declared == null || declared.equals(UTF_8)
                ? contentType
                : new MediaType(MediaType.parseMediaType(contentType), UTF_8).toString();
    }

    private static @Nullable Charset declared(@Nullable String contentType) {
        // Without a charset, a content type need not be well-formed.
        if (contentType == null || !contentType.toLowerCase(Locale.ROOT).contains("charset")) {
            return null;
        }
        try {
            return MediaType.parseMediaType(contentType).getCharset();
        } catch (InvalidMediaTypeException e) {
            throw new ProblemException(
                    Problem.unsupportedMediaType(
                            "the Content-Type '%s' is malformed or has an unknown charset: send UTF-8, or specify one such as utf-16le or windows-1252"
                                    .formatted(contentType)));
        }
    }

    /** Opens the body at the first read, because opening waits for its first bytes. */
    private static final class Decoded extends InputStream {

        private final IOSupplier<InputStream> source;
        private final @Nullable Charset declared;
        private @Nullable InputStream opened;
        private @Nullable InputStream text;

        Decoded(IOSupplier<InputStream> source, @Nullable Charset declared) {
            this.source = source;
            this.declared = declared;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            try {
                if (text == null) {
                    opened = source.get();
                    text = DECODER.utf8(opened, declared);
                }
                return text.read(bytes, from, length);
            } catch (TextException e) {
                throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
            }
        }

        @Override
        public void close() throws IOException {
            if (opened != null) {
                opened.close();
            }
        }
    }
}
