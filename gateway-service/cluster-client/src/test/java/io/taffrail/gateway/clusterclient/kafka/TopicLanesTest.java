package io.taffrail.gateway.clusterclient.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicLanesTest {

    private final TopicLanes lanes = new TopicLanes();
    private final List<CompletableFuture<Void>> responses = new ArrayList<>();

    @Test
    void aTopicKeepsItsLaneUntilItsLastResponse() {
        assertThat(List.of(send("videos"), send("videos"), send("orders")))
                .containsExactly(0, 0, 1);

        responses.get(0).complete(null);
        assertThat(send("clicks")).isEqualTo(2);

        responses.get(1).completeExceptionally(new IllegalStateException());
        assertThat(send("payments")).isZero();
    }

    @Test
    void furtherTopicsAvoidTheBusiestLane() {
        assertThat(IntStream.range(0, TopicLanes.LANES).map(i -> send("topic-" + i)))
                .doesNotHaveDuplicates();
        send("topic-0");

        assertThat(send("another")).isEqualTo(1);
    }

    @Test
    void aRequestThatThrowsFreesItsLane() {
        CompletableFuture<Void> failed =
                lanes.send(
                        "videos",
                        _ -> {
                            throw new IllegalStateException();
                        });

        assertThat(failed).isCompletedExceptionally();
        assertThat(send("orders")).isZero();
    }

    private int send(String topic) {
        int[] used = {-1};
        responses.add(new CompletableFuture<>());
        var _ =
                lanes.send(
                        topic,
                        lane -> {
                            used[0] = lane;
                            return responses.getLast();
                        });
        return used[0];
    }
}
