package io.taffrail.protocol.access;

import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Api;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;

/** Records clients' deletions and resets in the audit trail. */
public final class AuditedHandler implements ApiHandler {

    /**
     * An offset reset uses the same request as a commit by a consumer with manual assignment. A
     * connection that commits again within this time is assumed to be such a consumer.
     */
    private static final long ROUTINE_MS = 600_000;

    private static final int COMMITTERS_MAX = 10_000;

    /** Clients that connect for each commit must not fill the history. */
    private static final int COMMITS_PER_MINUTE_MAX = 120;

    private record Committer(InetSocketAddress peer, int groupHash) {}

    private final ApiHandler handler;
    private final AuditTrail trail;
    private final Clock clock;

    // Guarded by this.
    private final LinkedHashMap<Committer, Long> committedMs = new LinkedHashMap<>();
    private long minute;
    private int commitsInMinute;

    private AuditedHandler(ApiHandler handler, AuditTrail trail, Clock clock) {
        this.handler = handler;
        this.trail = trail;
        this.clock = clock;
    }

    /** Wraps the handlers of audited APIs, keeping their order. */
    public static List<ApiHandler> around(
            Collection<ApiHandler> handlers, AuditTrail trail, Clock clock) {
        return handlers.stream()
                .map(each ->
                        AuditRules.KEYS.contains(each.range().key())
                                ? new AuditedHandler(each, trail, clock)
                                : each)
                .toList();
    }

    @Override
    public ApiRange range() {
        return handler.range();
    }

    @Override
    public ApiMessage read(Api api, Readable in, short version) {
        return handler.read(api, in, version);
    }

    @Override
    public void handle(Exchange exchange) {
        ApiMessage request = exchange.request(ApiMessage.class);
        // A gateway audits the original HTTP request itself.
        if (!exchange.isFromNode() && AuditRules.isAudited(request)) {
            Caller caller = exchange.access().caller();
            InetSocketAddress peer = exchange.peer();
            exchange.onResponse(response -> {
                for (Audit audit : AuditRules.of(request, response)) {
                    if (request instanceof OffsetCommitRequestData) {
                        recordCommit(caller, peer, audit);
                    } else {
                        trail.record(caller, audit);
                    }
                }
            });
        }
        handler.handle(exchange);
    }

    private synchronized void recordCommit(Caller caller, InetSocketAddress peer, Audit audit) {
        long nowMs = clock.stopwatchMs();
        var committer = new Committer(peer, audit.resourceName().hashCode());
        Long beforeMs = committedMs.putLast(committer, nowMs);
        if (committedMs.size() > COMMITTERS_MAX) {
            committedMs.pollFirstEntry();
        }
        if (beforeMs != null && nowMs - beforeMs < ROUTINE_MS) {
            return;
        }
        commitsInMinute = minute == nowMs / 60_000 ? commitsInMinute + 1 : 1;
        minute = nowMs / 60_000;
        if (commitsInMinute <= COMMITS_PER_MINUTE_MAX) {
            trail.record(caller, audit);
        } else {
            AuditTrail.log(caller, audit);
        }
    }
}
