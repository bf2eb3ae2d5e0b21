package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.PendingAppend.Precondition;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.kernel.metadata.PartitionImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appends that arrive together, some with a precondition. */
class PreconditionTest {

    private static final PartitionId ID = new PartitionId("orders", new UUID(0, 1), 0);

    @TempDir Path root;

    private final List<String> heard = new ArrayList<>();

    @Test
    void eachIsEvaluatedAfterAllEarlierAppendsAreWritten() throws IOException {
        var loop = new HandLoop();
        var image = PartitionImage.created(0, List.of(1), List.of(1));
        var ports = QuietPorts.of(1, new SyncedAtOnce(root, 1), () -> 5);
        var partition = new Partition(ID, ports, loop, image, true, LogConfig.DEFAULT, 1);
        partition.open().join();

        loop.beBusy();
        append(partition, "a", null);
        append(partition, "b", log -> log.view().endOffset() == 1);
        append(partition, "c", log -> log.view().endOffset() == 1);
        append(partition, "d", null);
        append(partition, "e", log -> log.view().endOffset() == 3);
        loop.rest();

        assertThat(heard)
                .containsExactlyInAnyOrder(
                        "a at 0", "b at 1", "d at 2", "e at 3", "a done", "b done", "c done",
                        "d done", "e done");
    }

    private void append(Partition partition, String name, @Nullable Precondition precondition) {
        partition.append(
                new PendingAppend(
                        new AppendRequest(TestLog.batch(1), AppendOrigin.CLIENT),
                        Acks.ALL,
                        Long.MAX_VALUE,
                        () -> heard.add(name + " done"),
                        result -> heard.add(name + " at " + ((Appended) result).firstOffset()),
                        precondition));
    }
}
