package io.taffrail.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.admin.StrayResources.StrayLog;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which stray logs are adopted, and where a new topic's partitions go. */
class AdoptionPlanTest {

    private static final StrayLog FIRST = new StrayLog(1, "/a", "bills", 0, 0L, 10);
    private static final StrayLog THIRD = new StrayLog(2, "/b", "bills", 2, 0L, 10);
    private static final StrayLog LARGER_THIRD = new StrayLog(3, "/c", "bills", 2, 0L, 20);

    @Test
    void eachPartitionGoesToTheBrokerOfItsLog() {
        List<StrayLog> strays = List.of(FIRST, THIRD);

        assertThat(AdoptionPlan.ofTopic("bills", strays, Set.of()).assignments(strays))
                .isEqualTo(Map.of(0, List.of(1), 1, List.of(1), 2, List.of(2)));
    }

    @Test
    void severalCandidatesAreNamedUntilOneIsAdopted() {
        List<StrayLog> strays = List.of(FIRST, THIRD, LARGER_THIRD);

        assertThatThrownBy(() -> AdoptionPlan.ofTopic("bills", strays, Set.of()))
                .hasMessageContainingAll("bills-2 has 2", "/b on broker 2", "/c on broker 3");
        assertThat(AdoptionPlan.ofTopic("bills", strays, Set.of(2)).logs())
                .isEqualTo(Map.of(0, FIRST));
        assertThat(AdoptionPlan.ofLog(FIRST, null, null).assignments(strays))
                .containsEntry(2, List.of(3));
        assertThat(AdoptionPlan.ofLog(THIRD, null, null).assignments(strays))
                .containsEntry(2, List.of(2));
    }

    @Test
    void aShortenedNameIsMatchedButNeverUsed() {
        var log = new StrayLog(1, "/a", "b".repeat(190), 0, 0L, 10);

        assertThatThrownBy(() -> AdoptionPlan.ofLog(log, null, null))
                .hasMessageContaining("shortened");
        assertThat(AdoptionPlan.ofTopic("b".repeat(240), List.of(log), Set.of()).logs()).hasSize(1);
    }

    @Test
    void anExistingPartitionMustBeEmptyAndOnlyOnThatBroker() {
        var topic =
                new TopicImage(
                        new UUID(0, 1),
                        "bills",
                        false,
                        List.of(PartitionImage.created(0, List.of(1), List.of(1))));

        assertThatThrownBy(() -> AdoptionPlan.ofLog(FIRST, null, null).check(topic, Set.of(0)))
                .hasMessageContaining("has records");
        assertThatThrownBy(() -> AdoptionPlan.ofLog(THIRD, null, 0).check(topic, Set.of()))
                .hasMessageContaining("Reassign it to broker 2");
        assertThatThrownBy(() -> AdoptionPlan.ofLog(THIRD, null, null).check(topic, Set.of()))
                .hasMessageContaining("no partition 2");
    }
}
