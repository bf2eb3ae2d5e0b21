package io.taffrail.protocol.access;

import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.RequestQuota;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.RestoredRecords;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;
import org.jspecify.annotations.Nullable;

/**
 * Records a request's quota usage, returns the throttle time in the response, and mutes the
 * connection for that time (KIP-219).
 */
final class ThrottlingHandler implements ApiHandler {

    private static final double SHARE_PER_NS = 100 / 1e9;

    private final ApiHandler handler;
    private final ClientQuotas quotas;
    private final Clock clock;

    ThrottlingHandler(ApiHandler handler, ClientQuotas quotas, Clock clock) {
        this.handler = handler;
        this.quotas = quotas;
        this.clock = clock;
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
        if (!quotas.areSet() || exchange.isFromNode() || isCopy(exchange)) {
            handler.handle(exchange);
            return;
        }
        var usage = new Usage(exchange);
        ApiMessage request = exchange.request(ApiMessage.class);
        exchange.limitBy(usage);
        if (request instanceof ShareFetchRequestData fetch) {
            fetch.setMaxBytes(Math.min(fetch.maxBytes(), Math.max(1, usage.fetchBytesLeft())));
        } else if (exchange.api().key() == ApiKeys.PRODUCE.id) {
            // On arrival, so that the requests pipelined behind it are not read either.
            exchange.pauseReading(
                    usage.count(QuotaKey.PRODUCER_BYTE_RATE, exchange.frameBytes(), nowMs()));
        }
        handler.handle(exchange.translated(exchange.version(), request, usage::respond));
        usage.onHandled();
    }

    /** A restore or a mirror copies the default quota too, which is meant for one application. */
    private static boolean isCopy(Exchange exchange) {
        return exchange.request(ApiMessage.class) instanceof ProduceRequestData produce
                && RestoredRecords.areIn(produce)
                && exchange.access().isUnlimited();
    }

    private long nowMs() {
        return clock.stopwatchMs();
    }

    /** The usage of one request. Its response is handled on the connection's event loop. */
    private final class Usage implements RequestQuota {

        private final Exchange exchange;
        private final String user;
        private final long startNs = clock.nanoTime();
        private boolean isHandled;

        Usage(Exchange exchange) {
            this.exchange = exchange;
            this.user = exchange.access().caller().principal().name();
        }

        @Override
        public int fetchBytesLeft() {
            return quotas.fetchBytesLeft(user, exchange.clientId(), nowMs());
        }

        @Override
        public long start() {
            return clock.nanoTime();
        }

        @Override
        public void stop(long workStartNs) {
            count(
                    QuotaKey.REQUEST_PERCENTAGE,
                    (clock.nanoTime() - workStartNs) * SHARE_PER_NS,
                    nowMs());
        }

        /** The handler has responded or returned. Later work is timed where it is done. */
        void onHandled() {
            if (!isHandled) {
                isHandled = true;
                stop(startNs);
            }
        }

        void respond(@Nullable ApiMessage response) {
            onHandled();
            long nowMs = nowMs();
            long waitMs =
                    Math.max(
                            count(QuotaKey.REQUEST_PERCENTAGE, 0, nowMs),
                            countBytes(response, nowMs));
            if (response == null) {
                exchange.pauseReading(waitMs);
                exchange.respondNothing();
                return;
            }
            // The controller may already have set a throttle time for its part of the work.
            int throttleMs = (int) Math.max(waitMs, ThrottleTime.of(response));
            ThrottleTime.set(response, throttleMs);
            exchange.pauseReading(throttleMs);
            exchange.respond(response);
        }

        private long countBytes(@Nullable ApiMessage response, long nowMs) {
            if (exchange.api().key() == ApiKeys.PRODUCE.id) {
                return count(QuotaKey.PRODUCER_BYTE_RATE, 0, nowMs);
            }
            if (response instanceof ShareFetchResponseData shared) {
                // The records are locked, so they are sent even above the quota.
                return count(
                        QuotaKey.CONSUMER_BYTE_RATE,
                        shared.responses().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .mapToLong(each -> each.records().sizeInBytes())
                                .sum(),
                        nowMs);
            }
            if (!(response instanceof FetchResponseData fetched)) {
                return 0;
            }
            return count(QuotaKey.CONSUMER_BYTE_RATE, recordBytes(fetched), nowMs);
        }

        private long count(QuotaKey key, double amount, long nowMs) {
            return quotas.count(user, exchange.clientId(), key, amount, nowMs);
        }
    }

    private static long recordBytes(FetchResponseData fetched) {
        long bytes = 0;
        for (var topic : fetched.responses()) {
            for (var partition : topic.partitions()) {
                bytes += partition.records() == null ? 0 : partition.records().sizeInBytes();
            }
        }
        return bytes;
    }
}
