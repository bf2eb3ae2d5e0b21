package io.taffrail.text;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_32;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Decodes text as it arrives: by its byte-order mark, else by the encoding that the user has named,
 * else as UTF-8. Nothing is guessed or replaced. Other input causes a {@link TextException}. The
 * caller closes the stream that it passes.
 *
 * @param source the text's name in messages
 * @param encodingOption how the user names an encoding, with {@code %s} for it; null if the
 *     interface has no such option
 */
public record TextDecoder(String source, @Nullable String encodingOption) {
    private static final int MARK_BYTES_MAX = 4;

    /** Blocks for the first character. */
    public Reader reader(InputStream in, @Nullable Charset named) throws IOException {
        return new Characters(strict(utf8(in, named), UTF_8));
    }

    /**
     * The text in UTF-8, without its mark. Text that needs no conversion is not validated, so that
     * the caller's parser can report the position of an invalid byte. Blocks for the first
     * character.
     */
    public InputStream utf8(InputStream in, @Nullable Charset named) throws IOException {
        byte[] first = possibleMark(in);
        BOMInputStream start =
                BOMInputStream.builder()
                        .setInputStream(new ByteArrayInputStream(first))
                        .setByteOrderMarks(
                                ByteOrderMark.UTF_8,
                                ByteOrderMark.UTF_16LE,
                                ByteOrderMark.UTF_16BE,
                                ByteOrderMark.UTF_32LE,
                                ByteOrderMark.UTF_32BE)
                        .get();
        Charset charset =
                start.hasBOM()
                        ? Charset.forName(start.getBOMCharsetName())
                        : named == null ? UTF_8 : named;
        // Java would assume big-endian, and turn the little-endian text of Windows into other
        // letters.
        if (first.length > 0 && (charset.equals(UTF_16) || charset.equals(UTF_32))) {
            throw new TextException(
                    "The text of %s has no byte-order mark, which %2$s requires. Specify %2$sLE or %2$sBE."
                            .formatted(source, charset));
        }
        InputStream unmarked = new SequenceInputStream(start, CloseShieldInputStream.wrap(in));
        return new Utf8Bytes(
                charset.equals(UTF_8)
                        ? unmarked
                        : ReaderInputStream.builder()
                                .setReader(strict(unmarked, charset))
                                .setCharset(UTF_8)
                                .get(),
                charset,
                start.hasBOM() || UTF_8.equals(named));
    }

    /** Decodes whole lines of {@link #utf8}, with the same result as {@link #reader}. */
    public String lines(byte[] utf8, int from, int length) throws IOException {
        String text = new String(utf8, from, length, UTF_8);
        // This much faster decoder replaces invalid bytes and keeps marks.
        if (text.indexOf('\uFFFD') < 0 && text.indexOf(ByteOrderMark.UTF_BOM) < 0) {
            return text;
        }
        return new Characters(strict(new ByteArrayInputStream(utf8, from, length), UTF_8))
                .readAllAsString();
    }

    /**
     * BOMInputStream waits for four bytes, and then for more, which would delay a short first line.
     * So it gets only the bytes up to the first ASCII character, which no mark contains.
     */
    private static byte[] possibleMark(InputStream in) throws IOException {
        var start = new ByteArrayOutputStream(MARK_BYTES_MAX);
        for (int next = in.read(); next >= 0; next = in.read()) {
            start.write(next);
            if (start.size() == MARK_BYTES_MAX || (next > 0 && next < 0x80)) {
                break;
            }
        }
        return start.toByteArray();
    }

    /** A reader decodes on while bytes are available, which a gzip stream always claims. */
    private static Reader strict(InputStream in, Charset charset) {
        return new InputStreamReader(
                new FilterInputStream(in) {
                    @Override
                    public int available() {
                        return 0;
                    }
                },
                charset.newDecoder());
    }

    private TextException invalid(Charset charset) {
        return failure("is not valid " + charset, "windows-1252");
    }

    private TextException failure(String cause, String likelyEncoding) {
        String option =
                encodingOption == null
                        ? ""
                        : ", or specify its encoding, such as "
                                + encodingOption.formatted(likelyEncoding);
        return new TextException(
                "The text of %s %s. Save it as UTF-8%s.".formatted(source, cause, option));
    }

    /**
     * Rejects NUL unless the encoding is certain, because UTF-16 without a mark is often valid
     * UTF-8.
     */
    private final class Utf8Bytes extends InputStream {
        private final InputStream in;
        private final Charset original;
        private final boolean allowsNul;

        Utf8Bytes(InputStream in, Charset original, boolean allowsNul) {
            this.in = in;
            this.original = original;
            this.allowsNul = allowsNul;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int from, int length) throws IOException {
            // ReaderInputStream waits until it has all the requested bytes.
            int wanted =
                    in instanceof ReaderInputStream
                            ? Math.min(length, Math.max(1, in.available()))
                            : length;
            int count;
            try {
                count = in.read(to, from, wanted);
            } catch (CharacterCodingException e) {
                throw invalid(original);
            }
            for (int i = from; i < from + count && !allowsNul; i++) {
                if (to[i] == 0) {
                    throw failure(
                            "contains a NUL character, as binary data and UTF-16 without a byte-order mark do, and is not declared as UTF-8",
                            "utf-16le");
                }
            }
            return count;
        }
    }

    /** Removes the marks at the start of later lines, where concatenated files have them. */
    private final class Characters extends Reader {
        private final Reader in;
        private boolean isLineStart = true;

        Characters(Reader in) {
            this.in = in;
        }

        @Override
        public int read(char[] to, int from, int length) throws IOException {
            int end = from;
            while (end == from && length > 0) {
                int count = decode(to, from, length);
                if (count < 0) {
                    return -1;
                }
                for (int i = from; i < from + count; i++) {
                    if (to[i] != ByteOrderMark.UTF_BOM || !isLineStart) {
                        isLineStart = to[i] == '\n' || to[i] == '\r';
                        to[end++] = to[i];
                    }
                }
            }
            return end - from;
        }

        private int decode(char[] to, int from, int length) throws IOException {
            try {
                return in.read(to, from, length);
            } catch (CharacterCodingException e) {
                throw invalid(UTF_8);
            }
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
