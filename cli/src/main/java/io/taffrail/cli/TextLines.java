package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a text as UTF-8, each as soon as it is whole. The text is UTF-8 unless a byte-order
 * mark or its first character says UTF-16; the mark is no part of it. A line ends with {@code \n}
 * or {@code \r\n}; any other {@code \r} is the line's own, as are its spaces.
 */
final class TextLines {

    private static final int BUFFER_BYTES = 1 << 16;

    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    private int end;

    private byte[] line = new byte[256];
    private int length;
    private long number;
    private boolean hasNewline;

    private final Charset charset;
    private final int unitBytes;

    TextLines(InputStream in) throws IOException {
        this.in = in;
        // Input from a terminal comes in short pieces, so this waits for no more bytes than a mark
        // may have.
        while (end < 3 && mayBeMark() && fill()) {}
        if (startsWith(0xEF, 0xBB, 0xBF)) {
            at = 3;
            charset = StandardCharsets.UTF_8;
        } else if (startsWith(0xFF, 0xFE)) {
            at = 2;
            charset = StandardCharsets.UTF_16LE;
        } else if (startsWith(0xFE, 0xFF)) {
            at = 2;
            charset = StandardCharsets.UTF_16BE;
        } else if (end >= 2 && buffer[0] > 0 && buffer[1] == 0) {
            charset = StandardCharsets.UTF_16LE;
        } else if (end >= 2 && buffer[0] == 0 && buffer[1] > 0) {
            charset = StandardCharsets.UTF_16BE;
        } else {
            charset = StandardCharsets.UTF_8;
        }
        unitBytes = charset.equals(StandardCharsets.UTF_8) ? 1 : 2;
    }

    private boolean mayBeMark() {
        return end == 0 || end == 1 && buffer[0] != '\n' || end == 2 && startsWith(0xEF, 0xBB);
    }

    private boolean startsWith(int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (i >= end || buffer[i] != (byte) mark[i]) {
                return false;
            }
        }
        return true;
    }

    private boolean fill() throws IOException {
        int read = in.read(buffer, end, buffer.length - end);
        end += Math.max(0, read);
        return read > 0;
    }

    /** The number of the last line that was given, from 1. */
    long number() {
        return number;
    }

    /**
     * @return null behind the last line
     * @throws CommandFailure when the line is not text
     */
    byte @Nullable [] next() throws IOException {
        length = 0;
        while (copyUnit()) {
            if (isUnit(length - unitBytes, '\n')) {
                hasNewline = true;
                length -= unitBytes;
                if (length >= unitBytes && isUnit(length - unitBytes, '\r')) {
                    length -= unitBytes;
                }
                return text();
            }
        }
        return length == 0 ? null : lastOne();
    }

    /**
     * A text whose lines all end with {@code \r} would become a single record, so it is refused.
     */
    private byte[] lastOne() {
        byte[] text = text();
        for (int i = 0; !hasNewline && i < text.length; i++) {
            if (text[i] == '\r') {
                throw new CommandFailure(
                        "The lines end with a carriage return but no newline. Convert"
                                + " them with `tr '\\r' '\\n'`, or send the whole file as one"
                                + " record with @FILE.");
            }
        }
        return text;
    }

    private boolean copyUnit() throws IOException {
        if (length + unitBytes > line.length) {
            line = Arrays.copyOf(line, line.length * 2);
        }
        for (int i = 0; i < unitBytes; i++) {
            if (at == end) {
                at = 0;
                end = 0;
                if (!fill()) {
                    return false;
                }
            }
            line[length++] = buffer[at++];
        }
        return true;
    }

    private boolean isUnit(int place, char wanted) {
        if (unitBytes == 1) {
            return line[place] == wanted;
        }
        int low = charset.equals(StandardCharsets.UTF_16LE) ? place : place + 1;
        int high = low == place ? place + 1 : place;
        return line[low] == wanted && line[high] == 0;
    }

    private byte[] text() {
        number++;
        try {
            // UTF-8 is decoded too, so that invalid text is refused and not stored.
            var text = charset.newDecoder().decode(ByteBuffer.wrap(line, 0, length));
            return unitBytes == 1
                    ? Arrays.copyOf(line, length)
                    : text.toString().getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            throw new CommandFailure(
                    "Line "
                            + number
                            + " is not valid "
                            + charset
                            + ". Convert the text, for example with `iconv -f latin1 -t utf-8`,"
                            + " or send binary data as one record with @FILE.");
        }
    }
}
