package io.taffrail.cli.command;

import java.util.Iterator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the server-sent events of a gateway one at a time. */
public final class EventLines implements AutoCloseable {

    private final Stream<String> lines;
    private final Iterator<String> next;

    /**
     * @param type such as {@code record}
     * @param id the position to resume from, or empty
     * @param data JSON
     */
    public record Event(String type, String id, String data) {}

    EventLines(Stream<String> lines) {
        this.lines = lines;
        this.next = lines.iterator();
    }

    /** The next event, or null at the end of the response. */
    public @Nullable Event next() {
        String type = "";
        String id = "";
        while (next.hasNext()) {
            String line = next.next();
            if (line.startsWith("id: ")) {
                id = line.substring("id: ".length());
            } else if (line.startsWith("event: ")) {
                type = line.substring("event: ".length());
            } else if (line.startsWith("data: ")) {
                return new Event(type, id, line.substring("data: ".length()));
            }
        }
        return null;
    }

    @Override
    public void close() {
        lines.close();
    }
}
