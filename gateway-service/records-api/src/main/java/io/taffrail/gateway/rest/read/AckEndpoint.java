package io.taffrail.gateway.rest.read;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.consume.GroupOptions;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonFields;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.read.Receipt.StreamId;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * {@code POST /topics/{t}/ack}: passes receipts to the streams that issued them, at any gateway.
 */
public final class AckEndpoint {

    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(15);

    private static final Problem ENDED =
            Problem.of(
                    new Rejection(
                            ErrorCode.UNKNOWN_MEMBER_ID,
                            "the stream of a receipt has ended; the group delivers its uncommitted records again"));

    private final int nodeId;
    private final GroupServices groups;
    private final PeerClient peers;
    private final BodyReader bodies;
    private final Map<StreamId, ManualStream> running = new ConcurrentHashMap<>();

    public AckEndpoint(int nodeId, GroupServices groups, PeerClient peers, BodyReader bodies) {
        this.nodeId = nodeId;
        this.groups = groups;
        this.peers = peers;
        this.bodies = bodies;
    }

    /**
     * Creates a stream whose receipts this endpoint accepts.
     *
     * @param window how many records it sends beyond the newest acknowledged one
     */
    ManualStream open(SubscribeOptions options, GroupOptions group, int window, Spool spool) {
        return new ManualStream(
                groups,
                options,
                groups.resolveMember(options, group, new Credit(window, Credit.UNLIMITED)),
                spool,
                new StreamId(nodeId, groups.ids().get().getLeastSignificantBits()),
                running);
    }

    /**
     * After a reconnection, a request has the receipts of two streams. Only the newest can still be
     * open, so the others are rejected like revoked partitions.
     */
    public void post(HttpCall call, String topics) throws IOException, InterruptedException {
        try (Body body = bodies.readControl(call.request())) {
            List<Receipt> receipts = parse(body.bytes());
            if (receipts.isEmpty()) {
                call.empty(204);
                return;
            }
            StreamId newest = receipts.getLast().stream();
            if (!peers.relayIdempotent(
                    call, body.bytes(), newest.gateway(), PEER_TIMEOUT, "it serves the stream")) {
                acknowledge(call, topics, newest, receipts);
            }
        }
    }

    private void acknowledge(HttpCall call, String topics, StreamId id, List<Receipt> receipts) {
        ManualStream stream = running.get(id);
        if (stream == null) {
            throw new ProblemException(ENDED);
        }
        orProblem(stream.rejection(call.caller(), List.of(topics.split(",", -1))));
        List<Receipt> own = receipts.stream().filter(each -> each.stream().equals(id)).toList();
        orProblem(stream.acknowledge(own).join());
        if (own.size() < receipts.size()) {
            orProblem(
                    new Rejection(
                            ErrorCode.UNKNOWN_MEMBER_ID,
                            "%d receipts are not from the stream of the last one, and were not committed: send one request for each stream"
                                    .formatted(receipts.size() - own.size())));
        }
        call.empty(204);
    }

    private static List<Receipt> parse(byte[] body) {
        try {
            List<String> texts =
                    JsonObject.isObject(body, 0, body.length)
                            ? JsonFields.of(new JsonObject(body, 0, body.length))
                                    .only("an acknowledgement", Set.of("receipts"))
                                    .texts("receipts", "an array of strings")
                            : null;
            if (texts == null) {
                throw new IllegalArgumentException(
                        "the body has no receipts: send {\"receipts\":[\"..\"]}");
            }
            return texts.stream().map(Receipt::parse).toList();
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }
}
