package io.taffrail.gateway.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Which requests share a round, and what happens to those that it does not serve. */
class SharedRoundsTest {

    private final SharedRounds<String, String> rounds = new SharedRounds<>();
    private final List<List<String>> seen = new CopyOnWriteArrayList<>();
    private final CountDownLatch firstMayEnd = new CountDownLatch(1);

    private List<String> serveTwo(List<String> requests) throws IOException, InterruptedException {
        seen.add(requests);
        if (requests.contains("first")) {
            firstMayEnd.await();
        }
        if (requests.getFirst().equals("bad")) {
            throw new IOException("bad");
        }
        return requests.stream().limit(2).map(each -> each + " done").toList();
    }

    /** Returns once the request waits. */
    private FutureTask<String> send(String key, String request) {
        var result = new FutureTask<>(() -> rounds.call(key, request, this::serveTwo));
        Thread thread = Thread.ofPlatform().start(result);
        while (thread.getState() != Thread.State.WAITING && !result.isDone()) {
            Thread.yield();
        }
        return result;
    }

    @Test
    void requestsThatArriveDuringARoundShareTheNextUntilTheyAreServed() throws Exception {
        List<String> requests = List.of("first", "a", "b", "c");
        var results = requests.stream().map(each -> send("queue", each)).toList();
        assertThat(send("another queue", "d").get()).isEqualTo("d done");
        firstMayEnd.countDown();

        for (int i = 0; i < requests.size(); i++) {
            assertThat(results.get(i).get()).isEqualTo(requests.get(i) + " done");
        }
        assertThat(seen)
                .containsExactly(
                        List.of("first"), List.of("d"), List.of("a", "b", "c"), List.of("c"));
    }

    @Test
    void anExceptionEndsOnlyTheRequestThatRanTheRound() throws Exception {
        send("queue", "first");
        var bad = send("queue", "bad");
        var good = send("queue", "good");
        firstMayEnd.countDown();

        assertThatThrownBy(bad::get).hasRootCauseMessage("bad");
        assertThat(good.get()).isEqualTo("good done");
        assertThat(send("queue", "later").get()).isEqualTo("later done");
    }
}
