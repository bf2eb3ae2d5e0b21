package io.taffrail.gateway.registry;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs tasks once the image contains everything that was written before they were submitted. Only
 * one request for the log end offset is in flight, and tasks that arrive meanwhile share the next
 * one. Confined to the loop.
 */
final class CurrentImage {

    private final RegistryLogFollower log;
    private List<Runnable> waiting = List.of();
    private List<Runnable> next = new ArrayList<>();
    private int requestNumber;

    CurrentImage(RegistryLogFollower log) {
        this.log = log;
        log.onBegin(this::restart);
    }

    /** Runs the task when everything that is committed now is in the image. */
    void whenCurrent(Runnable task) {
        next.add(task);
        if (waiting.isEmpty()) {
            requestEnd();
        }
    }

    private void requestEnd() {
        waiting = next;
        next = new ArrayList<>();
        int number = ++requestNumber;
        if (!log.exists()) {
            complete();
            return;
        }
        log.requestEndOffset(end ->
                log.await(
                        end,
                        () -> {
                            if (number == requestNumber) {
                                complete();
                            }
                        }));
    }

    private void complete() {
        List<Runnable> ready = waiting;
        waiting = List.of();
        ready.forEach(Runnable::run);
        if (waiting.isEmpty() && !next.isEmpty()) {
            requestEnd();
        }
    }

    /** The log is reread from its start, so the request in flight will never complete. */
    private void restart() {
        List<Runnable> all = new ArrayList<>(waiting);
        all.addAll(next);
        next = all;
        waiting = List.of();
        requestNumber++;
        if (!next.isEmpty()) {
            requestEnd();
        }
    }
}
