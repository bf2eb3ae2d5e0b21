package io.taffrail.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The operations and reads of all clients of one topic. Any thread may add to it. */
final class ClientHistory {

    /** The reader that reads the whole log after the cluster has recovered. */
    static final String FINAL = "final";

    /** As {@link #FINAL}, but including aborted records. */
    static final String STORED = "stored";

    /**
     * A reader, or all members of a group.
     *
     * @param isSlow whether a purge may overtake it
     */
    record Reader(String name, DeliveryGuarantee delivery, boolean isSlow, long startNs) {}

    /** An acknowledged deletion of the records before an offset. */
    record Purge(int partition, long offset, Interval request) {}

    /**
     * The end of a reader's connection.
     *
     * @param isExpected whether the client closed it, or received a retriable error
     */
    record Disconnect(String reader, Interval connection, boolean isExpected, String reason) {}

    private final Queue<WriteOperation> operations = new ConcurrentLinkedQueue<>();
    private final Queue<ReadRecord> reads = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> sent = new ConcurrentHashMap<>();
    private final Map<String, Reader> readers = new ConcurrentHashMap<>();
    private final Set<String> atomicClients = ConcurrentHashMap.newKeySet();
    private final Queue<Purge> purges = new ConcurrentLinkedQueue<>();
    private final Queue<Disconnect> disconnects = new ConcurrentLinkedQueue<>();
    private final Queue<String> notes = new ConcurrentLinkedQueue<>();

    /** Registers a record number of the client. Call it before the record can be read. */
    void begin(String client, long number) {
        sent.merge(client, number + 1, Math::max);
    }

    void add(WriteOperation operation) {
        operations.add(operation);
    }

    void add(ReadRecord read) {
        reads.add(read);
    }

    void add(Reader reader) {
        readers.put(reader.name(), reader);
    }

    void add(Purge purge) {
        purges.add(purge);
    }

    void add(Disconnect disconnect) {
        disconnects.add(disconnect);
    }

    /** Declares a client whose writes {@link AtomicChecker} checks. */
    void addAtomicClient(String client) {
        atomicClients.add(client);
    }

    boolean hasAtomicClients() {
        return !atomicClients.isEmpty();
    }

    /** Keeps an error that a client has retried, for diagnosis only. */
    void note(String client, Object error) {
        notes.add("Error[client=%s, atNs=%d]: %s".formatted(client, System.nanoTime(), error));
    }

    /** Replaces an earlier reading of the log, except for the records purged since. */
    void replaceLog(String reader, List<ReadRecord> records) {
        reads.removeIf(
                each -> each.reader().equals(reader) && !isPurged(each.partition(), each.offset()));
        reads.addAll(records);
    }

    Stream<Purge> purgesOf(int partition, long offset) {
        return purges.stream()
                .filter(each -> each.partition() == partition && offset < each.offset());
    }

    boolean isPurged(int partition, long offset) {
        return purgesOf(partition, offset).findAny().isPresent();
    }

    List<Disconnect> disconnects() {
        return List.copyOf(disconnects);
    }

    /** Includes readers that received nothing. An undeclared reader has the strictest guarantee. */
    Collection<Reader> readers() {
        Map<String, Reader> all = new TreeMap<>(readers);
        for (ReadRecord each : reads) {
            all.computeIfAbsent(
                    each.reader(),
                    name ->
                            new Reader(
                                    name,
                                    name.equals(STORED)
                                            ? DeliveryGuarantee.UNCOMMITTED
                                            : DeliveryGuarantee.EXACTLY_ONCE,
                                    false,
                                    Long.MIN_VALUE));
        }
        return all.values();
    }

    /** The operations and records of the atomic clients, or of all others. */
    ClientHistory ofClients(boolean areAtomic) {
        Predicate<String> isSelected =
                value -> atomicClients.contains(value.split(":", 2)[0]) == areAtomic;
        var part = new ClientHistory();
        part.sent.putAll(sent);
        operations.stream().filter(each -> isSelected.test(each.value())).forEach(part::add);
        reads.stream().filter(each -> isSelected.test(each.value())).forEach(part::add);
        return part;
    }

    List<WriteOperation> operations() {
        return List.copyOf(operations);
    }

    /** The records of each reader, in the order in which it received them. */
    Map<String, List<ReadRecord>> byReader() {
        Map<String, List<ReadRecord>> all = new TreeMap<>();
        for (ReadRecord each : reads) {
            all.computeIfAbsent(each.reader(), reader -> new ArrayList<>()).add(each);
        }
        return all;
    }

    /** The records that the {@link #FINAL} reader received. */
    List<ReadRecord> log() {
        return byReader().getOrDefault(FINAL, List.of());
    }

    /** Writes all events to a file, one per line, for diagnosis. */
    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        Stream.of(readers.values(), purges, disconnects, notes, operations, reads)
                .forEach(events -> events.forEach(each -> lines.add(each.toString())));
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
