package io.taffrail.bench.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** What all clients of one run did and saw. Any thread may add; it is read when all have ended. */
final class History {

    /** The reader that reads everything once more when the cluster is whole again. */
    static final String FINAL = "final";

    private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();
    private final Queue<ReadRecord> sightings = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> sent = new ConcurrentHashMap<>();

    /** Records the first number of the client, before any of its records can be read. */
    void begin(String client, long number) {
        sent.merge(client, number + 1, Math::max);
    }

    void add(Operation operation) {
        operations.add(operation);
    }

    void add(ReadRecord sighting) {
        sightings.add(sighting);
    }

    List<Operation> operations() {
        return List.copyOf(operations);
    }

    /** Each reader's sightings in the order in which it saw them. */
    Map<String, List<ReadRecord>> byReader() {
        Map<String, List<ReadRecord>> all = new TreeMap<>();
        for (ReadRecord each : sightings) {
            all.computeIfAbsent(each.reader(), reader -> new ArrayList<>()).add(each);
        }
        return all;
    }

    /** What the {@link #FINAL} reader saw. */
    List<ReadRecord> log() {
        return byReader().getOrDefault(FINAL, List.of());
    }

    /** Writes all events to a file, one in each line, to find out what went wrong. */
    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        operations.forEach(each -> lines.add(each.toString()));
        sightings.forEach(each -> lines.add(each.toString()));
        Files.write(file, lines);
    }

    boolean wasSent(String value) {
        int colon = value.lastIndexOf(':');
        if (colon < 0) {
            return false;
        }
        try {
            long number = Long.parseLong(value.substring(colon + 1));
            return number >= 0 && number < sent.getOrDefault(value.substring(0, colon), 0L);
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
