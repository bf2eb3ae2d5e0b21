package io.taffrail.gateway.webhook;

import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The memory for the targets of all webhooks that a gateway delivers. Thread-safe. */
public final class TargetMemory {

    /** A gateway can take over the webhooks of another, and briefly holds two copies of a table. */
    private static final int LOADING_FACTOR = 2;

    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    public TargetMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    long bytesMax() {
        return bytesMax;
    }

    void add(long more) {
        bytes.addAndGet(more);
    }

    @Nullable Rejection growthRejection() {
        return bytes.get() < bytesMax
                ? null
                : new Rejection(
                        ErrorCode.POLICY_VIOLATION,
                        "the webhook's gateway has reached its limit of %d MB for targets: delete some, or increase TAFFRAIL_HEAP"
                                .formatted(bytesMax >> 20));
    }

    @Nullable Rejection loadRejection(Webhook.Id id) {
        return bytes.get() <= LOADING_FACTOR * bytesMax + bytesMax / 8
                ? null
                : new Rejection(
                        ErrorCode.POLICY_VIOLATION,
                        "the targets of %s exceed its gateway's limit of %d MB: increase TAFFRAIL_HEAP"
                                .formatted(id, LOADING_FACTOR * bytesMax >> 20));
    }
}
