package io.taffrail.gateway.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QueueAlertsTest {

    private record Slow(CompletableFuture<CallResult<List<WorkQueue.Listed>>> listed)
            implements WorkQueue.Directory {

        @Override
        public WorkQueue of(String topic, String group, Access user) {
            throw new AssertionError("no queue was listed");
        }

        @Override
        public CompletableFuture<CallResult<List<WorkQueue.Listed>>> list(Access user) {
            return listed;
        }
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aSlowMeasurementNeitherBlocksNorResolvesAlerts() {
        var directory = new Slow(new CompletableFuture<>());
        var alerts =
                new QueueAlerts(
                        directory,
                        new QueueSelection(
                                () -> MetadataImage.EMPTY,
                                _ -> new CompletableFuture<>(),
                                directory::listed),
                        _ -> false,
                        Access.unrestricted(Caller.anonymous("")),
                        () -> LagThresholds.parse(List.of("*=1s")),
                        Clock.system());
        var open = new Alert("queue/t/g", "queue_lag", Alert.WARNING, "g", "", "", "");

        assertThat(alerts.observe().isMeasured().test(open)).isFalse();

        directory.listed.complete(CallResult.of(List.of()));
        assertThat(alerts.observe().isMeasured().test(open)).isTrue();
    }
}
