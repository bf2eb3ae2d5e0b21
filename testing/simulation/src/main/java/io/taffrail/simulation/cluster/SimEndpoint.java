package io.taffrail.simulation.cluster;

import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.WebhookRecordId;
import java.util.List;
import java.util.Random;

/**
 * A webhook's endpoint. It has one outage, may limit its rate, and always fails on a few
 * consecutive records.
 */
final class SimEndpoint {
    static final long TIMEOUT_MS = 1_000;
    private static final int NO_CONNECTION = 0;

    private final QueueLedger ledger;
    private final Random random;
    private final long outageStartMs;
    private final long outageEndMs;
    private final int outageStatus;
    private final int badStartOffset;
    private final int badEndOffset;
    private final int badStatus;
    private final int intervalMs;
    private final int limitStatus;
    private long nextAdmittedMs;

    SimEndpoint(QueueLedger ledger, Random random, long nowMs) {
        this.ledger = ledger;
        this.random = random;
        outageStartMs = nowMs + random.nextInt(6_000);
        outageEndMs = outageStartMs + random.nextInt(12_000);
        outageStatus = List.of(NO_CONNECTION, 429, 502, 503, 504).get(random.nextInt(5));
        badStartOffset = random.nextInt(60);
        badEndOffset = badStartOffset + 1 + random.nextInt(3);
        badStatus = List.of(400, 404, 422, 500).get(random.nextInt(4));
        intervalMs = random.nextInt(3) == 0 ? 1 + random.nextInt(5) : 0;
        limitStatus = random.nextBoolean() ? 429 : 503;
    }

    boolean isBad(long offset) {
        return offset >= badStartOffset && offset < badEndOffset;
    }

    Attempt respond(Message message, long nowMs) {
        WebhookRecordId record = message.record();
        int status = 204;
        if (nowMs >= outageStartMs && nowMs < outageEndMs) {
            status = outageStatus;
        } else if (!admit(nowMs)) {
            status = limitStatus;
        } else if (record != null && isBad(record.offset())) {
            status = badStatus;
        } else if (record != null) {
            ledger.processed(record.offset());
        }
        long durationMs = 1 + random.nextLong(random.nextInt(15) == 0 ? TIMEOUT_MS : 10);
        boolean isConnected = status != NO_CONNECTION;
        return new Attempt(
                message.id(),
                record,
                nowMs,
                durationMs * 1_000_000,
                isConnected ? AttemptOutcome.ofStatus(status) : AttemptOutcome.UNREACHABLE,
                isConnected ? status : null,
                isConnected ? null : "the connection failed",
                "",
                status == 429 && nowMs >= outageStartMs && nowMs < outageEndMs ? 500 : 0);
    }

    private boolean admit(long nowMs) {
        if (nowMs < nextAdmittedMs) {
            return false;
        }
        nextAdmittedMs = nowMs + intervalMs;
        return true;
    }
}
