package io.taffrail.broker.storage.validation;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.validation.AppendResult.Awaited;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a batch may be appended based on its contents, regardless of its producer's
 * earlier batches. Confined to the loop that owns the log.
 */
public final class BatchAdmission {

    private static final Rejected BEHIND =
            new Rejected(
                    new Rejection(
                            ErrorCode.INVALID_RECORD,
                            "the schemas of an earlier batch are unknown"),
                    List.of(),
                    Awaited.SCHEMAS);

    private static final Rejected NOT_RESTORING =
            new Rejected(
                    new Rejection(
                            ErrorCode.INVALID_TOPIC_EXCEPTION,
                            "the topic is not being restored or mirrored, so its records cannot keep their offsets"));

    private final BatchValidator validator;
    private final BatchHeader header = new BatchHeader();
    private final RecordErrorLimit faultsOfTurn = new RecordErrorLimit();

    /**
     * The ordering keys of batches in the current write that may be accepted later; subsequent
     * batches must not overtake them.
     */
    private final Set<Object> heldOrderingKeys = new HashSet<>();

    public BatchAdmission(BatchValidator validator) {
        this.validator = validator;
    }

    /** Resets the state for the next write. */
    public void beginTurn() {
        faultsOfTurn.reset();
        if (!heldOrderingKeys.isEmpty()) {
            heldOrderingKeys.clear();
        }
    }

    /** The rejection, or null if the batch may be appended. */
    public @Nullable Rejected rejection(
            AppendRequest request, LogConfig config, int leaderEpoch, long nowMs) {
        if (request.origin() == AppendOrigin.RESTORE) {
            return NOT_RESTORING;
        }
        boolean isBehind =
                !heldOrderingKeys.isEmpty()
                        && request.origin().isUnchecked()
                        && heldOrderingKeys.contains(request.orderingKey());
        if (isBehind) {
            return BEHIND;
        }
        Rejection rejection =
                validator.validate(request.batches(), request.origin(), config, nowMs);
        if (rejection == null) {
            return request.origin() == AppendOrigin.COORDINATOR
                    ? checkCoordinatorEpoch(request, leaderEpoch)
                    : null;
        }
        if (validator.isRetriable()) {
            heldOrderingKeys.add(request.orderingKey());
            return faultsOfTurn.limit(
                    new Rejected(rejection, validator.recordFaults(), Awaited.SCHEMAS));
        }
        return faultsOfTurn.limit(new Rejected(rejection, validator.recordFaults()));
    }

    private @Nullable Rejected checkCoordinatorEpoch(AppendRequest request, int leaderEpoch) {
        header.wrap(request.batches(), request.batches().position());
        return header.partitionLeaderEpoch() == leaderEpoch
                ? null
                : new Rejected(
                        new Rejection(
                                ErrorCode.FENCED_LEADER_EPOCH,
                                "the coordinator wrote with leader epoch "
                                        + header.partitionLeaderEpoch()
                                        + ", but the current epoch is "
                                        + leaderEpoch));
    }
}
