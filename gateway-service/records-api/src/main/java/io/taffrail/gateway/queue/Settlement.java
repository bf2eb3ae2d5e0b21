package io.taffrail.gateway.queue;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonFields;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueResult;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A worker's request to acknowledge, release, reject or renew records.
 *
 * @param millis the delay of a nack, the lock duration of a renewal, or {@link
 *     QueueCommand#GROUP_DEFAULT}
 */
public record Settlement(Kind kind, List<String> receipts, long millis, @Nullable String reason) {

    /** Valid receipts are shorter. */
    private static final int SHOWN_LENGTH_MAX = 100;

    /** The lowercase name is the last path segment and the WebSocket frame type. */
    public enum Kind {
        ACK(Action.ACCEPT, "acked"),
        NACK(Action.RELEASE, "nacked", "delay_ms", "reason"),
        REJECT(Action.REJECT, "rejected", "reason"),
        RENEW(Action.RENEW, "renewed", "lock_ms");

        final Action action;
        private final String responseType;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> fields;

        Kind(Action action, String responseType, String... fields) {
            this.action = action;
            this.responseType = responseType;
            this.fields = List.of(fields);
        }

        public static @Nullable Kind of(String word) {
            return Stream.of(values())
                    .filter(each -> each.word().equals(word))
                    .findFirst()
                    .orElse(null);
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String responseType() {
            return responseType;
        }
    }

    /** The same request for other records. */
    Settlement of(List<String> others) {
        return new Settlement(kind, others, millis, reason);
    }

    /**
     * @param otherFields additional fields that the object may have
     * @throws IllegalArgumentException if a field is unknown, missing or invalid
     */
    public static Settlement parse(Kind kind, JsonFields fields, Set<String> otherFields) {
        Set<String> known = new HashSet<>(otherFields);
        known.add("receipts");
        known.addAll(kind.fields);
        List<String> receipts =
                receipts(
                        "receipts",
                        fields.only(kind.word(), known).texts("receipts", "an array of receipts"));
        if (!fields.has("receipts")) {
            throw new IllegalArgumentException(
                    kind.word() + " requires \"receipts\": list the receipts of received records");
        }
        return new Settlement(
                kind,
                receipts,
                fields.number(
                        kind == Kind.NACK ? "delay_ms" : "lock_ms", QueueCommand.GROUP_DEFAULT),
                fields.has("reason") ? fields.text("reason", "") : null);
    }

    /** The receipts in the named field; empty if it is absent. */
    public static List<String> receipts(String name, @Nullable List<String> receipts) {
        if (receipts != null && receipts.size() > QueueWorker.LIMIT_MAX) {
            throw new IllegalArgumentException(
                    "\"%s\" has %d receipts, but the limit is %d: split the request"
                            .formatted(name, receipts.size(), QueueWorker.LIMIT_MAX));
        }
        return receipts == null ? List.of() : receipts;
    }

    /** The error of the whole request, if all receipts have failed for the same reason. */
    public @Nullable Rejection commonError(List<QueueResult> results) {
        Rejection first = results.isEmpty() ? null : results.getFirst().error();
        return first != null
                        && results.stream().allMatch(each -> each.hasFailedWith(first.reason()))
                ? new Rejection(
                        first.reason(),
                        "receipt \"%s\"%s: %s"
                                .formatted(
                                        shown(0),
                                        results.size() > 1 ? " and all others" : "",
                                        first.message()))
                : null;
    }

    /** Writes the field {@code results}, in the order of the receipts. */
    public JsonBytes appendResults(JsonBytes out, List<QueueResult> results) {
        out.ascii("\"results\":[");
        for (int i = 0; i < results.size(); i++) {
            out.ascii(i == 0 ? "{\"receipt\":" : ",{\"receipt\":").string(shown(i));
            Rejection error = results.get(i).error();
            if (error == null) {
                out.ascii(",\"status\":")
                        .string(results.get(i).isUnchanged() ? "already_finished" : "ok");
            } else {
                Problem.of(error).appendError(out.ascii(",\"status\":\"failed\",\"error\":"));
            }
            out.ascii("}");
        }
        return out.ascii("]");
    }

    private String shown(int index) {
        String receipt = receipts.get(index);
        return receipt.length() > SHOWN_LENGTH_MAX
                ? receipt.substring(0, SHOWN_LENGTH_MAX) + "..."
                : receipt;
    }
}
