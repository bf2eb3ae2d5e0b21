package io.taffrail.cli;

import io.taffrail.text.TextDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Returns each line of a text as soon as it is complete. A line ends with {@code \n} or {@code
 * \r\n}. A lone {@code \r} ends a line only in a text without {@code \n}; elsewhere it is data.
 */
final class TextLines {
    private final TextDecoder decoder;
    private final InputStream utf8;
    private final byte[] buffer = new byte[1 << 16];

    /** The buffer's bytes, one per character, because only a string has a vectorized search. */
    private String searched = "";

    private int at;
    private boolean isEnded;
    private long number;
    private Iterator<String> last = Collections.emptyIterator();

    /** Blocks for the first character. */
    TextLines(TextDecoder decoder, InputStream in, @Nullable Charset named) throws IOException {
        this.decoder = decoder;
        this.utf8 = decoder.utf8(in, named);
    }

    /** The number of the line that was returned last, from 1. */
    long number() {
        return number;
    }

    /** The next line, or null at the end of the text. */
    @Nullable String next() throws IOException {
        int start = at;
        int end = searched.indexOf('\n', start);
        if (end < 0) {
            return nextAcrossReads();
        }
        at = end + 1;
        return line(buffer, start, end - start);
    }

    private String line(byte[] bytes, int from, int length) throws IOException {
        String text = decoder.lines(bytes, from, length);
        number++;
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    private @Nullable String nextAcrossReads() throws IOException {
        var start = new ByteArrayOutputStream();
        while (!isEnded) {
            start.write(buffer, at, searched.length() - at);
            int count = utf8.read(buffer);
            isEnded = count < 0;
            searched = new String(buffer, 0, Math.max(count, 0), StandardCharsets.ISO_8859_1);
            int end = searched.indexOf('\n');
            at = end + 1;
            if (end >= 0) {
                start.write(buffer, 0, end);
                return line(start.toByteArray(), 0, start.size());
            }
        }
        String rest = decoder.lines(start.toByteArray(), 0, start.size());
        if (!rest.isEmpty()) {
            last = (number == 0 ? rest.lines().toList() : Collections.singleton(rest)).iterator();
        }
        if (!last.hasNext()) {
            return null;
        }
        number++;
        return last.next();
    }
}
