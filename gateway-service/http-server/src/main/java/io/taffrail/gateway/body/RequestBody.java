package io.taffrail.gateway.body;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a request body with a size limit. A body whose Content-Length exceeds the limit is rejected
 * before any byte is read. Any other body is rejected as soon as its uncompressed size exceeds it.
 */
public final class RequestBody {

    private static final String CONTENT_ENCODING = "Content-Encoding";
    private static final int FIRST_BYTES = 8 * 1024;

    private enum ContentEncoding {
        IDENTITY,
        GZIP,
        ZSTD
    }

    private RequestBody() {}

    public static byte[] read(HttpServletRequest request, int bytesMax) throws IOException {
        long announced = request.getContentLengthLong();
        if (announced > bytesMax) {
            throw tooLarge("has " + announced + " bytes, more", bytesMax);
        }
        if (announced == 0) {
            return new byte[0];
        }
        String encoding = request.getHeader(CONTENT_ENCODING);
        if (announced > 0 && encoding == null) {
            try (InputStream body = request.getInputStream()) {
                return readExactly(body, (int) announced);
            }
        }
        return read(request.getInputStream(), encoding, bytesMax);
    }

    /** Reads a stream of unknown length. */
    public static byte[] read(InputStream compressed, @Nullable String encoding, int bytesMax)
            throws IOException {
        try (InputStream body = open(compressed, encoding)) {
            return readBounded(body, bytesMax);
        } catch (ZipException | EOFException e) {
            throw invalidEncoding(encoding);
        }
    }

    /** Streams the bytes of {@link #read}, with the same limit. */
    static InputStream open(
            InputStream compressed, @Nullable String encoding, long announced, int bytesMax)
            throws IOException {
        if (announced > bytesMax) {
            throw tooLarge("has " + announced + " bytes, more", bytesMax);
        }
        return new Bounded(open(compressed, encoding), bytesMax);
    }

    /** Fails once more bytes than the limit are read. */
    private static final class Bounded extends FilterInputStream {

        private final int bytesMax;
        private int bytesRead;

        Bounded(InputStream in, int bytesMax) {
            super(in);
            this.bytesMax = bytesMax;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int count = super.read(bytes, from, length);
            bytesRead += Math.max(count, 0);
            if (bytesRead > bytesMax) {
                throw tooLarge("has more", bytesMax);
            }
            return count;
        }
    }

    /**
     * The body, decoded according to its Content-Encoding. May block for the first bytes.
     *
     * @throws ZipException here or while reading, if the body does not match its encoding; {@link
     *     #invalidEncoding} creates the error response
     */
    public static InputStream open(HttpServletRequest request) throws IOException {
        return open(request.getInputStream(), request.getHeader(CONTENT_ENCODING));
    }

    private static InputStream open(InputStream compressed, @Nullable String encoding)
            throws IOException {
        return switch (encoding(encoding)) {
            case IDENTITY -> compressed;
            case GZIP -> new GZIPInputStream(compressed, FIRST_BYTES);
            case ZSTD -> new ZstdBody(compressed);
        };
    }

    /** Rejects an encoding that {@link #open} cannot decode, without reading the body. */
    public static void requireKnownEncoding(HttpServletRequest request) {
        encoding(request.getHeader(CONTENT_ENCODING));
    }

    public static ProblemException invalidEncoding(HttpServletRequest request) {
        return invalidEncoding(request.getHeader(CONTENT_ENCODING));
    }

    static ProblemException invalidEncoding(@Nullable String encoding) {
        String name = encoding(encoding).name().toLowerCase(Locale.ROOT);
        return new ProblemException(
                Problem.badRequest(
                        "the body has Content-Encoding: "
                                + name
                                + " but is not complete, valid "
                                + name
                                + ": compress it accordingly, or omit the header"));
    }

    private static ContentEncoding encoding(@Nullable String encoding) {
        if (encoding == null) {
            return ContentEncoding.IDENTITY;
        }
        return switch (encoding.strip().toLowerCase(Locale.ROOT)) {
            case "identity" -> ContentEncoding.IDENTITY;
            case "gzip", "x-gzip" -> ContentEncoding.GZIP;
            case "zstd" -> ContentEncoding.ZSTD;
            default ->
                    throw new ProblemException(
                            Problem.unsupportedMediaType(
                                    "Content-Encoding "
                                            + encoding
                                            + " is not supported: use gzip, zstd or none"));
        };
    }

    private static byte[] readExactly(InputStream body, int length) throws IOException {
        byte[] bytes = new byte[length];
        int read = body.readNBytes(bytes, 0, length);
        return read == length ? bytes : Arrays.copyOf(bytes, read);
    }

    private static byte[] readBounded(InputStream body, int bytesMax) throws IOException {
        var gathered = new ByteArrayOutputStream(FIRST_BYTES);
        byte[] part = new byte[FIRST_BYTES];
        for (int n = body.read(part); n >= 0; n = body.read(part)) {
            if (gathered.size() + n > bytesMax) {
                throw tooLarge("has more", bytesMax);
            }
            gathered.write(part, 0, n);
        }
        return gathered.toByteArray();
    }

    private static ProblemException tooLarge(String what, int bytesMax) {
        return new ProblemException(
                Problem.tooLarge(
                        "the body "
                                + what
                                + " than the limit of "
                                + bytesMax
                                + " bytes: send it in parts, or increase taffrail.gateway.body-bytes-max."
                                + " An upload of NDJSON records has no limit: omit Content-Length, as curl -T - does"));
    }
}
