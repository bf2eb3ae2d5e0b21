package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.kernel.runtime.WorkTimer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkTimerTest {

    @Test
    void theValidationOfABatchCountsForItsProducer(@TempDir Path root) throws IOException {
        List<Long> timed = new ArrayList<>();
        var timer =
                new WorkTimer() {
                    @Override
                    public long start() {
                        return 7;
                    }

                    @Override
                    public void stop(long startNs) {
                        timed.add(startNs);
                    }
                };
        var request = new AppendRequest(TestLog.batch(3), AppendOrigin.CLIENT, null, timer);

        new LoneBroker(root)
                .partition()
                .append(new PendingAppend(request, Acks.LEADER, Long.MAX_VALUE, () -> {}, _ -> {}));

        assertThat(timed).containsExactly(7L);
    }
}
