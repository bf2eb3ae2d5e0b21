package io.taffrail.broker.storage.validation;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.validation.AppendResult.Awaited;
import io.taffrail.broker.storage.validation.AppendResult.Refused;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whether a batch may come into the log by what is in it, whatever its producer has sent before.
 * Lives on the loop that owns the log.
 */
public final class Admission {

    private static final Refused BEHIND =
            new Refused(
                    new Rejected(
                            Rejection.INVALID_RECORD,
                            "the schemas of an earlier batch are unknown"),
                    List.of(),
                    Awaited.SCHEMAS);

    private final BatchValidator validator;
    private final BatchHeader header = new BatchHeader();
    private final FaultBudget faultsOfTurn = new FaultBudget();

    /** Of this turn: what comes behind a batch that may pass later must not pass before it. */
    private final Set<Object> heldLines = new HashSet<>();

    public Admission(BatchValidator validator) {
        this.validator = validator;
    }

    /** Other appends come, in a write of their own. */
    public void beginTurn() {
        faultsOfTurn.reset();
        if (!heldLines.isEmpty()) {
            heldLines.clear();
        }
    }

    /** A refusal, or null when the batch may come into the log. */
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
                                Rejection.FENCED_LEADER_EPOCH,
                                "the coordinator wrote with leader epoch "
                                        + header.partitionLeaderEpoch()
                                        + ", but the current epoch is "
                                        + leaderEpoch));
    }
}
