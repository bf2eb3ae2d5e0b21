package io.taffrail.gateway.clusterclient.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LargeBatchTurnsTest {

    private static final int LARGE_BYTES = 3 << 20;

    private final LargeBatchTurns turns = new LargeBatchTurns();
    private final List<CompletableFuture<CallResult<String>>> transfers = new ArrayList<>();

    @Test
    void onlyLargeBatchesWaitForEachOther() {
        var first = fetch(LARGE_BYTES);
        var second = fetch(LARGE_BYTES);
        assertThat(transfers).hasSize(1);

        var small = fetch(100);
        transfers.get(1).complete(CallResult.of("small"));
        assertThat(small).isCompletedWithValue(CallResult.of("small"));

        transfers.getFirst().completeExceptionally(new IllegalStateException("lost"));
        assertThat(first).isCompletedExceptionally();
        transfers.get(2).complete(CallResult.of("second"));
        assertThat(second).isCompletedWithValue(CallResult.of("second"));
    }

    private CompletableFuture<CallResult<String>> fetch(int bytes) {
        return turns.fetch(limit -> {
            if (limit.rejection(0, bytes) instanceof Rejection why) {
                return CompletableFuture.completedFuture(CallResult.failure(why));
            }
            transfers.add(new CompletableFuture<>());
            return transfers.getLast();
        });
    }
}
