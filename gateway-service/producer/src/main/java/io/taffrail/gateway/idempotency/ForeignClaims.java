package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.protocol.records.KeyHash;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The claims that other owners of the partition have left open. Their keys are neither used nor
 * unused until this owner has resolved them. Owned by the loop.
 */
final class ForeignClaims {

    private final KeyLogWriter log;
    private final ClaimFences fences;
    private final ObjLongConsumer<KeyHash> onEntry;
    private final Map<ProducerIdentity, Open> open = new LinkedHashMap<>();

    private static final class Open {
        final Claim claim;
        @Nullable Set<KeyHash> keys;
        boolean isResolving;

        Open(Claim claim) {
            this.claim = claim;
        }

        /** Most claims end in the next batch of the log, before any key is looked up. */
        boolean contains(KeyHash key) {
            if (keys == null) {
                keys = claim.entries().stream().map(KeyEntry::key).collect(Collectors.toSet());
            }
            return keys.contains(key);
        }
    }

    /**
     * @param onEntry receives each key whose records were written, with the offset of its entry
     */
    ForeignClaims(KeyLogWriter log, ClaimFences fences, ObjLongConsumer<KeyHash> onEntry) {
        this.log = log;
        this.fences = fences;
        this.onEntry = onEntry;
    }

    /**
     * Applies a record of the log.
     *
     * @param claim null for a tombstone
     */
    void follow(ProducerIdentity id, @Nullable Claim claim) {
        if (claim == null) {
            open.remove(id);
        } else {
            open.putIfAbsent(id, new Open(claim));
        }
    }

    boolean contain(KeyHash key) {
        return !open.isEmpty() && open.values().stream().anyMatch(each -> each.contains(key));
    }

    /** Called after a read of the log, which has shown the claims that have ended. */
    void resolve() {
        for (Open each : open.values()) {
            if (!each.isResolving) {
                each.isResolving = true;
                fences.resolve(each.claim, batch -> end(each.claim, batch));
            }
        }
    }

    private void end(Claim claim, Optional<Produced> batch) {
        log.end(
                claim,
                batch.map(claim::entriesAt).orElse(List.of()),
                onEntry,
                () -> open.remove(claim.id()));
    }
}
