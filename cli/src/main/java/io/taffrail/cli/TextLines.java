package io.taffrail.cli;

import java.io.IOException;
import java.io.Reader;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Returns each line of a text as soon as it is complete. A line ends with {@code \n} or {@code
 * \r\n}. A lone {@code \r} ends a line only in a text without {@code \n}; elsewhere it is data.
 */
final class TextLines {
    private final Reader in;
    private final char[] buffer = new char[1 << 14];

    /** What was read last. A string is searched and copied faster than the buffer. */
    private String chunk = "";

    private int at;
    private boolean isEnded;
    private long number;
    private Iterator<String> last = Collections.emptyIterator();

    TextLines(Reader in) {
        this.in = in;
    }

    /** The number of the line that was returned last, from 1. */
    long number() {
        return number;
    }

    /** The next line, or null at the end of the text. */
    @Nullable String next() throws IOException {
        int end = chunk.indexOf('\n', at);
        return end < 0 ? nextAcrossChunks() : withoutReturn(take(end));
    }

    private String take(int end) {
        String text = chunk.substring(at, end);
        at = end + 1;
        number++;
        return text;
    }

    private static String withoutReturn(String line) {
        return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
    }

    private @Nullable String nextAcrossChunks() throws IOException {
        var line = new StringBuilder();
        while (!isEnded) {
            line.append(chunk.substring(at));
            int count = in.read(buffer);
            isEnded = count < 0;
            chunk = isEnded ? "" : new String(buffer, 0, count);
            at = 0;
            int end = chunk.indexOf('\n');
            if (end >= 0) {
                return withoutReturn(line.append(take(end)).toString());
            }
        }
        if (!line.isEmpty()) {
            String rest = line.toString();
            last = (number == 0 ? rest.lines().toList() : Collections.singleton(rest)).iterator();
        }
        if (!last.hasNext()) {
            return null;
        }
        number++;
        return last.next();
    }
}
