package io.taffrail.broker.storage.validation;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.validation.AppendResult.Awaited;
import io.taffrail.broker.storage.validation.AppendResult.Refused;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchHeader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a batch may be appended based on its contents, regardless of its producer's
 * earlier batches. Confined to the loop that owns the log.
 */
public final class Admission {

    private static final Refused BEHIND =
            new Refused(
                    new Rejected(
                            ErrorCode.INVALID_RECORD,
                            "the schemas of an earlier batch are unknown"),
                    List.of(),
                    Awaited.SCHEMAS);

    private final BatchValidator validator;
    private final BatchHeader header = new BatchHeader();
    private final FaultBudget faultsOfTurn = new FaultBudget();

    /**
     * The ordering keys of batches in the current write that may be accepted later; subsequent
     * batches must not overtake them.
     */
    private final Set<Object> heldLines = new HashSet<>();

    public Admission(BatchValidator validator) {
        this.validator = validator;
    }

    /** Resets the state for the next write. */
    public void beginTurn() {
        faultsOfTurn.reset();
        if (!heldLines.isEmpty()) {
            heldLines.clear();
        }
    }

    /** The rejection, or null if the batch may be appended. */
    public @Nullable Refused refusal(
            AppendRequest request, LogConfig config, int leaderEpoch, long nowMs) {
        boolean isBehind =
                !heldLines.isEmpty()
                        && request.origin().isUnchecked()
                        && heldLines.contains(request.line());
        if (isBehind) {
            return BEHIND;
        }
        Rejected rejected = validator.validate(request.batches(), request.origin(), config, nowMs);
        if (rejected == null) {
            return request.origin() == AppendOrigin.COORDINATOR
                    ? ofEarlierCoordinator(request, leaderEpoch)
                    : null;
        }
        if (validator.mayPass()) {
            heldLines.add(request.line());
            return faultsOfTurn.limit(
                    new Refused(rejected, validator.recordFaults(), Awaited.SCHEMAS));
        }
        return faultsOfTurn.limit(new Refused(rejected, validator.recordFaults()));
    }

    private @Nullable Refused ofEarlierCoordinator(AppendRequest request, int leaderEpoch) {
        header.wrap(request.batches(), request.batches().position());
        return header.partitionLeaderEpoch() == leaderEpoch
                ? null
                : new Refused(
                        new Rejected(
                                ErrorCode.FENCED_LEADER_EPOCH,
                                "the coordinator wrote with leader epoch "
                                        + header.partitionLeaderEpoch()
                                        + ", but the current epoch is "
                                        + leaderEpoch));
    }
}
