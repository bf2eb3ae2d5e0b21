package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks with a coordinator partition's leader whether this gateway's leader epoch is still
 * current. A gateway can be replaced without receiving the metadata update, for example when it is
 * paused or cannot reach the controllers. Owned by the loop.
 */
final class Ownership {

    /** Requests cause a check this often. */
    private static final long CHECK_NS = 1_000_000_000;

    private static final long TIMEOUT_MS = 3_000;
    private static final long RETRY_MS = 200;

    enum Status {
        CURRENT,
        /** The leader has confirmed nothing within the timeout. */
        UNCONFIRMED,
        /** The leader has a newer epoch. */
        REPLACED
    }

    private final CoordinatorPorts ports;
    private final TopicPartition partition;
    private final Runnable onChange;

    private List<Consumer<Boolean>> waiting = new ArrayList<>();
    private Status status = Status.CURRENT;
    private int leaderEpoch = -1;

    /** When the last successful check was sent: its response may have waited through a pause. */
    private long checkedNs;

    private boolean isRequesting;
    private Loop.@Nullable Timer timeout;
    private Loop.Timer retry = () -> {};

    Ownership(CoordinatorPorts ports, TopicPartition partition, Runnable onChange) {
        this.ports = ports;
        this.partition = partition;
        this.onChange = onChange;
    }

    Status status() {
        return status;
    }

    /** Starts over in that epoch; -1 ends all checks. */
    void reset(int epoch) {
        leaderEpoch = epoch;
        checkedNs = ports.clock().nanoTime();
        onConfirmed();
    }

    /** Updates the status in the background, unless it is recent. */
    void check() {
        if (timeout == null && ports.clock().nanoTime() - checkedNs >= CHECK_NS) {
            request();
        }
    }

    /** Reports, on the loop, the result of a request that is sent after this call. */
    void confirm(Consumer<Boolean> onResult) {
        int epoch = leaderEpoch;
        waiting.add(isCurrent -> onResult.accept(isCurrent && epoch == leaderEpoch));
        request();
    }

    private void request() {
        if (leaderEpoch < 0) {
            return;
        }
        if (timeout == null) {
            timeout =
                    ports.loop()
                            .schedule(
                                    TIMEOUT_MS,
                                    () ->
                                            set(
                                                    status == Status.REPLACED
                                                            ? status
                                                            : Status.UNCONFIRMED));
        }
        if (isRequesting) {
            return;
        }
        isRequesting = true;
        retry.cancel();
        int epoch = leaderEpoch;
        long sentNs = ports.clock().nanoTime();
        List<Consumer<Boolean>> served = waiting;
        waiting = new ArrayList<>();
        ports.reader()
                .offset(partition, PartitionReader.LATEST)
                .thenAccept(response ->
                        ports.loop().execute(() -> onResponse(epoch, sentNs, served, response)));
    }

    private void onResponse(
            int epoch, long sentNs, List<Consumer<Boolean>> served, CallResult<Long> response) {
        isRequesting = false;
        boolean applies = epoch == leaderEpoch && isKnownAs(epoch);
        boolean isCurrent = applies && response instanceof CallResult.Success<Long>;
        if (isCurrent) {
            checkedNs = sentNs;
            onConfirmed();
        } else if (applies
                && response instanceof CallResult.Failure<Long>(Rejection why)
                && why.reason() == ErrorCode.FENCED_LEADER_EPOCH) {
            set(Status.REPLACED);
        }
        served.forEach(each -> each.accept(isCurrent));
        if (!waiting.isEmpty()) {
            request();
        } else if (!isCurrent) {
            retry = ports.loop().schedule(RETRY_MS, this::request);
        }
    }

    /** The request uses the epoch of the image, which may be a later one by now. */
    private boolean isKnownAs(int epoch) {
        var image = ports.image().get().partition(partition.topic(), partition.partition());
        return image != null && image.leaderEpoch() == epoch;
    }

    /** The leader has accepted the epoch. */
    void onConfirmed() {
        if (timeout != null) {
            timeout.cancel();
            timeout = null;
        }
        set(Status.CURRENT);
    }

    private void set(Status next) {
        if (status != next) {
            status = next;
            onChange.run();
        }
    }
}
