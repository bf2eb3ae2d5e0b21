package io.taffrail.gateway.registry;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs tasks once the image contains everything that was written before they were submitted. Only
 * one request for the log end offset is in flight, and tasks that arrive meanwhile share the next
 * one. Confined to the loop.
 */
final class CurrentImage {

    private final SchemaLog log;
    private List<Runnable> asking = List.of();
    private List<Runnable> next = new ArrayList<>();
    private int question;

    CurrentImage(SchemaLog log) {
        this.log = log;
        log.onBegin(this::askAgain);
    }

    /** Runs the task when everything that is committed now is in the image. */
    void whenCurrent(Runnable task) {
        next.add(task);
        if (asking.isEmpty()) {
            ask();
        }
    }

    private void ask() {
        asking = next;
        next = new ArrayList<>();
        int asked = ++question;
        if (!log.isThere()) {
            answer();
            return;
        }
        log.askEnd(end ->
                log.await(
                        end,
                        () -> {
                            if (asked == question) {
                                answer();
                            }
                        }));
    }

    private void answer() {
        List<Runnable> answered = asking;
        asking = List.of();
        answered.forEach(Runnable::run);
        if (asking.isEmpty() && !next.isEmpty()) {
            ask();
        }
    }

    /** The log is reread from its start, so the request in flight will never complete. */
    private void askAgain() {
        List<Runnable> all = new ArrayList<>(asking);
        all.addAll(next);
        next = all;
        asking = List.of();
        question++;
        if (!next.isEmpty()) {
            ask();
        }
    }
}
