package io.taffrail.broker.storage.segment;

import java.io.IOException;
import java.util.ArrayDeque;

/**
 * Segments that are out of their log and keep their bytes for a while, for the readers that still
 * hold a view with them ({@code file.delete.delay.ms}). Their files have other names from the first
 * moment on, so that no start takes them for the log's.
 */
public final class RetiredSegments {

    private final ArrayDeque<Doomed> retired = new ArrayDeque<>();

    private record Doomed(Segment segment, long deleteAtMs) {}

    public void add(Segment segment, long deleteAtMs) throws IOException {
        segment.renameAsDeleted();
        retired.add(new Doomed(segment, deleteAtMs));
    }

    public void deleteDue(long nowMs) throws IOException {
        while (!retired.isEmpty() && retired.peek().deleteAtMs <= nowMs) {
            retired.remove().segment.deleteRenamed();
        }
    }

    public void close() throws IOException {
        for (Doomed each : retired) {
            each.segment.close();
        }
    }
}
