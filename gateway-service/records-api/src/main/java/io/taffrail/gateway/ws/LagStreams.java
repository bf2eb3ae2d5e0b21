package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.lag.LagWatch;
import io.taffrail.gateway.lag.LagWatcher;
import io.taffrail.gateway.lag.LagWatcher.Update;
import io.taffrail.gateway.lag.WatchedGroup;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The lag watches of one socket. A watch sends a frame for each group immediately, and again
 * whenever the group's values change. Each watch has its own thread, which blocks on a slow client
 * and then sends only the latest values.
 */
final class LagStreams {

    private final Socket socket;
    private final LagWatch watch;
    private final CallerAccess caller;
    private final ConcurrentHashMap<String, LagWatcher> running = new ConcurrentHashMap<>();

    LagStreams(Socket socket, LagWatch watch, CallerAccess caller) {
        this.socket = socket;
        this.watch = watch;
        this.caller = caller;
    }

    boolean has(String id) {
        return running.containsKey(id);
    }

    int size() {
        return running.size();
    }

    /**
     * @param group null for all groups
     */
    void start(String id, @Nullable String group) {
        LagWatcher watcher = watch.watch(group);
        running.put(id, watcher);
        Thread.ofVirtual().name("lag").start(() -> run(id, watcher));
        if (socket.isClosed()) {
            watcher.close();
        }
    }

    /** Returns whether a watch with that id existed. */
    boolean stop(String id) {
        LagWatcher watcher = running.remove(id);
        if (watcher != null) {
            watcher.close();
        }
        return watcher != null;
    }

    void stopAll() {
        running.values().forEach(LagWatcher::close);
    }

    private void run(String id, LagWatcher watcher) {
        Map<String, JsonBytes> sent = new HashMap<>();
        boolean isFirst = watcher.group() == null;
        try {
            for (Update update = watcher.take(); update != null; update = watcher.take()) {
                String group = watcher.group();
                Rejection rejection =
                        group == null ? caller.authenticationError() : authorize(group);
                if (rejection != null) {
                    running.remove(id, watcher);
                    socket.send(ServerFrames.error(id, rejection));
                    return;
                }
                switch (update) {
                    case Update.Groups groups -> send(id, watcher, groups, sent);
                    case Update.Nothing nothing -> {
                        running.remove(id, watcher);
                        socket.send(ServerFrames.error(id, nothing.why()));
                        return;
                    }
                }
                if (isFirst) {
                    // Otherwise there would be no response if no group exists.
                    isFirst = false;
                    socket.send(ServerFrames.caughtUp(id));
                }
            }
        } catch (IOException e) {
            socket.disconnect();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            watcher.close();
            // Remove only this watch: after an unsubscribe, the id may have been reused.
            running.remove(id, watcher);
        }
    }

    private @Nullable Rejection authorize(String group) {
        return caller.rejection(Operation.DESCRIBE, ResourceKind.GROUP, group);
    }

    private void send(
            String id, LagWatcher watcher, Update.Groups update, Map<String, JsonBytes> sent)
            throws IOException {
        boolean isOfAll = watcher.group() == null;
        Access access = caller.now();
        for (WatchedGroup group : update.groups().values()) {
            if (!access.allows(Operation.DESCRIBE, ResourceKind.GROUP, group.group())) {
                continue;
            }
            JsonBytes frame = LagFrame.of(id, group.visibleTo(access), !isOfAll);
            JsonBytes before = sent.put(group.group(), frame);
            if (before == null || !LagFrame.isSame(before, frame)) {
                socket.send(frame);
                socket.flush();
            }
        }
        for (String name : List.copyOf(sent.keySet())) {
            if (!update.groups().containsKey(name) && !update.unavailable().contains(name)) {
                sent.remove(name);
                socket.send(LagFrame.gone(id, name));
            }
        }
    }
}
