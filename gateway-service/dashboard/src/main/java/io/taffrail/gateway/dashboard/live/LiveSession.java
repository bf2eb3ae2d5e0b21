package io.taffrail.gateway.dashboard.live;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.dashboard.Channel;
import io.taffrail.gateway.dashboard.Channel.InvalidChannelException;
import io.taffrail.gateway.dashboard.ViewPermissions;
import io.taffrail.gateway.dashboard.live.LiveFeeds.View;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.ws.Session;
import io.taffrail.gateway.ws.Socket;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.text.Utf8;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A dashboard WebSocket with several subscriptions, whose ids the client chooses. Subscribing again
 * with the same id restarts with a snapshot.
 */
final class LiveSession implements Session {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final Socket socket;
    private final LiveFeeds feeds;
    private final CallerAccess caller;
    private final int subscriptionsMax;
    private final LiveQueue queue;
    private final Map<String, Subscription> running = new ConcurrentHashMap<>();

    /** The caller's permissions when the views were joined, on which they depend. */
    private volatile Access joinedWith;

    LiveSession(Socket socket, LiveFeeds feeds, CallerAccess caller, int subscriptionsMax) {
        this.socket = socket;
        this.feeds = feeds;
        this.caller = caller;
        this.joinedWith = caller.now();
        this.subscriptionsMax = subscriptionsMax;
        this.queue = new LiveQueue(socket, feeds.waitingBytes());
    }

    /** Numbers the frames of a subscription. */
    private final class Subscription implements LiveFeed.Viewer {

        final String id;
        final Channel channel;
        private View view;
        private long nextSeq;

        Subscription(String id, Channel channel) {
            this.id = id;
            this.channel = channel;
            this.view = View.of(channel, caller);
        }

        synchronized void join() {
            feeds.join(view, caller, this);
        }

        synchronized void leave() {
            feeds.leave(view, this);
        }

        /**
         * Handles a change of the caller's permissions. A per-caller view applies them by itself.
         */
        synchronized void onPermissionsChanged() {
            Rejection rejection = ViewPermissions.denial(channel, caller);
            View now = View.of(channel, caller);
            if (rejection != null) {
                feeds.leave(view, this);
                end(rejection);
            } else if (!now.equals(view)) {
                feeds.leave(view, this);
                view = now;
                feeds.join(view, caller, this);
            }
        }

        @Override
        public void update(String type, byte[] json) {
            JsonBytes head = new JsonBytes(64).ascii("{\"id\":").string(id);
            head.ascii(",\"seq\":").number(nextSeq++);
            head.ascii(",\"type\":\"").ascii(type).ascii("\",\"data\":");
            queue.send(head, json, new JsonBytes(1).raw((byte) '}'));
        }

        @Override
        public void end(Rejection why) {
            running.remove(id, this);
            error(id, Problem.of(why));
        }
    }

    @Override
    public void opened() {
        feeds.opened(this);
    }

    @Override
    public void text(byte[] bytes, int begin, int to) {
        int from = Utf8.afterByteOrderMark(bytes, begin, to);
        String id = null;
        JsonFault fault = JsonFault.of(bytes, from, to);
        if (fault != null) {
            error(
                    null,
                    Problem.badRequest(
                            "a text frame must be one JSON object; this one is invalid at "
                                    + fault));
            return;
        }
        try {
            JsonNode frame = JSON.readTree(bytes, from, to - from);
            id = frame.path("id").asString("");
            if (id.isEmpty()) {
                error(null, Problem.badRequest("id is missing: add an id for the subscription"));
                return;
            }
            String op = frame.path("op").asString("");
            switch (op) {
                case "subscribe" -> subscribe(id, frame);
                case "unsubscribe" -> unsubscribe(id);
                default ->
                        error(
                                id,
                                Problem.badRequest(
                                        "unknown op \"" + op + "\": use subscribe or unsubscribe"));
            }
        } catch (JacksonException e) {
            error(null, Problem.badRequest("a text frame must be one JSON object with op and id"));
        } catch (InvalidChannelException e) {
            error(id, Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }

    private void subscribe(String id, JsonNode frame) {
        JsonNode parameters = frame.path("params");
        Channel channel =
                Channel.parse(
                        frame.path("channel").asString(""), name -> text(parameters.path(name)));
        unsubscribe(id);
        if (running.size() >= subscriptionsMax) {
            error(
                    id,
                    Problem.badRequest(
                            "the socket has reached its limit of "
                                    + running.size()
                                    + " subscriptions: unsubscribe from one first"));
            return;
        }
        var subscription = new Subscription(id, channel);
        running.put(id, subscription);
        subscription.join();
        if (socket.isClosed()) {
            subscription.leave();
        }
    }

    private static @Nullable String text(JsonNode value) {
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        return value.isArray()
                ? StreamSupport.stream(value.spliterator(), false)
                        .map(each -> each.asString(""))
                        .collect(Collectors.joining(","))
                : value.asString("");
    }

    private void unsubscribe(String id) {
        Subscription subscription = running.remove(id);
        if (subscription != null) {
            subscription.leave();
        }
    }

    @Override
    public @Nullable Rejection closeCause() {
        return caller.authenticationError();
    }

    /** Sends a heartbeat, and applies changes of the caller's permissions. One thread at a time. */
    void beat(long nowMs) {
        Access now = caller.now();
        if (now != joinedWith) {
            joinedWith = now;
            running.values().forEach(Subscription::onPermissionsChanged);
        }
        queue.send(
                new JsonBytes(64)
                        .ascii("{\"type\":\"beat\",\"timeMs\":")
                        .number(nowMs)
                        .ascii(",\"everyMs\":")
                        .number(LiveFeeds.BEAT_MS)
                        .raw((byte) '}'));
    }

    private void error(@Nullable String id, Problem problem) {
        var frame = new JsonBytes(256);
        frame.ascii("{");
        if (id != null) {
            frame.ascii("\"id\":").string(id).ascii(",");
        }
        frame.ascii("\"type\":\"error\",\"problem\":");
        byte[] json = problem.toJson("/ui/v1/live");
        queue.send(frame, json, new JsonBytes(1).raw((byte) '}'));
    }

    @Override
    public void closed() {
        feeds.closed(this);
        running.values().forEach(Subscription::leave);
    }
}
