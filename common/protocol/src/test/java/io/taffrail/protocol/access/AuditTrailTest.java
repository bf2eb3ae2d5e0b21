package io.taffrail.protocol.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.Caller;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class AuditTrailTest {

    /** The controller records these as metadata changes. */
    private static final String METADATA =
            "(CREATE|DELETE)_(TOPICS|ACLS)|CREATE_PARTITIONS|.*ALTER_.*|ELECT_LEADERS|UNREGISTER_BROKER|UPDATE_FEATURES|BROKER_.*|ALLOCATE_PRODUCER_IDS|ENVELOPE";

    private static final String READS =
            ".*DESCRIBE.*|LIST_.*|.*FETCH|METADATA|FIND_COORDINATOR|OFFSET_FOR_LEADER_EPOCH|API_VERSIONS|SASL_.*";
    private static final String DATA =
            "PRODUCE|INIT_PRODUCER_ID|.*_TXN|TXN_OFFSET_COMMIT|(JOIN|SYNC)_GROUP|.*HEARTBEAT|SHARE_ACKNOWLEDGE";

    @Test
    void everyAdministrativeApiIsAudited() {
        assertThat(
                        Arrays.stream(ApiKeys.values())
                                .filter(api ->
                                        ApiRules.find(api.id) != null
                                                && !AuditRules.KEYS.contains(api.id))
                                .map(ApiKeys::name))
                .isNotEmpty()
                .allMatch(name -> name.matches(String.join("|", METADATA, READS, DATA)));
    }

    @Test
    void entriesReachTheControllerInOrderAfterAnOutage() {
        List<String> stored = new CopyOnWriteArrayList<>();
        var attempts = new AtomicInteger();
        var trail =
                new AuditTrail(
                        (_, audit) ->
                                attempts.incrementAndGet() <= 5
                                        ? CompletableFuture.failedFuture(
                                                new IOException("no controller"))
                                        : CompletableFuture.completedFuture(
                                                stored.add(audit.resourceName())),
                        Runnable::run,
                        Runnable::run);

        for (String group : List.of("a", "b", "c")) {
            trail.record(
                    Caller.anonymous("127.0.0.1"),
                    new Audit("GROUP_DELETED", "GROUP", group, null, Map.of()));
        }

        await().untilAsserted(() -> assertThat(stored).containsExactly("a", "b", "c"));
    }
}
