package io.taffrail.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes text as it arrives. A byte-order mark determines the encoding and is removed, also at the
 * start of a later line, where concatenated files have one. UTF-16 without a mark is recognized by
 * its first character. Reading throws {@link TextException} at the first line that is not text.
 */
public final class TextReader extends Reader {
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final char MARK = '\uFEFF';

    /** The mark of UTF-32LE starts with that of UTF-16LE, so it comes first. */
    private static final List<Charset> MARKED =
            List.of(UTF_8, UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE);

    /** Has all letters of Latin-1, and is what Windows calls ANSI in western locales. */
    private static final Charset FALLBACK = Charset.forName("windows-1252");

    private final InputStream in;
    private final String source;
    private final Charset declared;
    private final @Nullable Consumer<String> warnings;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final CharBuffer chars = CharBuffer.allocate(BUFFER_BYTES).flip();
    private final CharsetDecoder fallback = FALLBACK.newDecoder();
    private @Nullable CharsetDecoder decoder;
    private boolean isAtEnd;
    private boolean isFallbackLine;
    private boolean hasWarned;
    private long line = 1;
    private char previous = '\n';

    private TextReader(
            InputStream in, String source, Charset declared, @Nullable Consumer<String> warnings) {
        this.in = in;
        this.source = source;
        this.declared = declared;
        this.warnings = warnings;
    }

    /**
     * Reads a text of unknown encoding. A line that is not valid UTF-8 is read as Windows-1252,
     * with one warning for the whole text. Binary data is rejected.
     *
     * @param source the file's name, for messages
     */
    public static TextReader detecting(InputStream in, String source, Consumer<String> warnings) {
        return new TextReader(in, source, UTF_8, warnings);
    }

    /** Rejects a text that is not in this encoding, unless it starts with another one's mark. */
    public static TextReader strict(InputStream in, String source, Charset charset) {
        return new TextReader(in, source, charset, null);
    }

    @Override
    public int read(char[] to, int from, int length) throws IOException {
        int count = 0;
        while (count == 0 && length > 0) {
            if (!chars.hasRemaining() && !decode()) {
                return -1;
            }
            while (count < length && chars.hasRemaining()) {
                char next = chars.get();
                if (next == 0 && warnings != null) {
                    throw new TextException(
                            ("Line %d of %s contains binary data. Save the file as text in UTF-8,"
                                            + " or as CSV if it is a spreadsheet.")
                                    .formatted(line, source));
                }
                if (next != MARK || !isLineEnd(previous)) {
                    line += next == '\r' || (next == '\n' && previous != '\r') ? 1 : 0;
                    previous = next;
                    to[from + count++] = next;
                }
            }
        }
        return count;
    }

    /** Decodes at least one character, or returns false at the end of the text. */
    private boolean decode() throws IOException {
        if (decoder == null) {
            decoder = detect().newDecoder();
        }
        chars.clear();
        while (true) {
            boolean isInvalid =
                    isFallbackLine
                            ? decodeRestOfLine()
                            : decoder.decode(bytes, chars, isAtEnd).isError();
            if (chars.position() > 0 || (isAtEnd && !isInvalid)) {
                return chars.flip().hasRemaining();
            }
            if (isInvalid) {
                fallBack(decoder.charset());
            } else {
                fill();
            }
        }
    }

    private boolean decodeRestOfLine() {
        int limit = bytes.limit();
        int end = bytes.position();
        while (end < limit && !isLineEnd(bytes.get(end))) {
            end++;
        }
        bytes.limit(Math.min(limit, end + 1));
        boolean isInvalid = fallback.decode(bytes, chars, false).isError();
        bytes.limit(limit);
        isFallbackLine = isInvalid || end == limit;
        return isInvalid;
    }

    private void fallBack(Charset charset) {
        if (warnings == null || isFallbackLine || !charset.equals(UTF_8)) {
            throw new TextException(
                    "Line %d of %s is not valid %s. Convert the text to UTF-8, for example with iconv."
                            .formatted(line, source, charset));
        }
        isFallbackLine = true;
        if (!hasWarned) {
            hasWarned = true;
            warnings.accept(
                    ("Line %d of %s is not valid UTF-8, so it is read as Windows-1252 (Latin-1)."
                                    + " If it has another encoding, convert it to UTF-8.")
                            .formatted(line, source));
        }
    }

    private Charset detect() throws IOException {
        for (Charset charset : MARKED) {
            if (startsWith(String.valueOf(MARK).getBytes(charset))) {
                return charset;
            }
        }
        // A terminal sends an empty first line as one byte, and nothing more until the next one.
        if (bytes.limit() == 1 && bytes.get(0) != '\n') {
            fill();
        }
        if (!declared.equals(UTF_8) || bytes.limit() < 2) {
            return declared;
        }
        if (bytes.get(0) > 0 && bytes.get(1) == 0) {
            return UTF_16LE;
        }
        return bytes.get(0) == 0 && bytes.get(1) > 0 ? UTF_16BE : UTF_8;
    }

    private boolean startsWith(byte[] mark) throws IOException {
        for (int i = 0; i < mark.length; i++) {
            if (i == bytes.limit()) {
                fill();
            }
            if (i == bytes.limit() || bytes.get(i) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    private void fill() throws IOException {
        bytes.compact();
        int count = isAtEnd ? -1 : in.read(bytes.array(), bytes.position(), bytes.remaining());
        isAtEnd = count < 0;
        bytes.position(bytes.position() + Math.max(0, count)).flip();
    }

    private static boolean isLineEnd(int character) {
        return character == '\n' || character == '\r';
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
