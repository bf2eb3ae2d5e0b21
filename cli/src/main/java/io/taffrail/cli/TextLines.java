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
    private int at;
    private int end;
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
        var line = new StringBuilder();
        while (end >= 0) {
            int start = at;
            while (at < end && buffer[at] != '\n') {
                at++;
            }
            line.append(buffer, start, at - start);
            if (at < end) {
                at++;
                number++;
                boolean hasReturn = !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
                return line.substring(0, line.length() - (hasReturn ? 1 : 0));
            }
            at = 0;
            end = in.read(buffer);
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
