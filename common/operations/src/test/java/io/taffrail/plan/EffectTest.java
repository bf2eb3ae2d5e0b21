package io.taffrail.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectTest {

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 604800000, 7, true",
        "retention.bytes, -1, 100, true",
        "log.retention.ms, 7776000000, 2592000000, true",
        "cleanup.policy, compact, delete, true",
        "retention.ms, 7, 604800000, false",
        "retention.ms, 7, -1, false",
        "local.retention.ms, 100, 7, false",
        "retention.groups, 'a,b', b, true",
        "retention.groups, a, 'b, a', false",
        "retention.groups, '', a, false",
        "retention.max.ms, -1, -2, true",
        "retention.max.ms, 100, 7, true",
        "retention.max.ms, -2, -1, false",
        "segment.ms, 100, 7, false"
    })
    void aSettingThatKeepsFewerRecordsIsALoss(
            String name, String before, String after, boolean isLoss) {
        assertThat(Effect.ofSetting(name, "", before, after).stream().anyMatch(Effect::isLoss))
                .isEqualTo(isLoss);
    }

    @Test
    void aSizeLimitAppliesToEachPartition() {
        assertThat(Effect.ofExcess("t", Arrays.asList(9_000_000L, 1_000_000L), 2_000_000).text())
                .isEqualTo("Above the new limit in t now: up to 7.0 MB of 10.0 MB.");
        assertThat(Effect.ofExcess("t", Arrays.asList(5L, null), 10).text())
                .endsWith(": an unknown amount in 1 partition.");
    }

    @Test
    void anUnknownCountIsNotZero() {
        assertThat(Effect.ofTopicDeletion("t", Arrays.asList(0L, null)).text())
                .contains(
                        "2 partitions with an unknown number of records in 1 unavailable partition");
        assertThat(Effect.ofTopicDeletion("t", Arrays.asList(1_200L, null)).text())
                .contains("up to 1,200 records, and an unknown number");
        assertThat(Effect.ofTopicDeletion("t", List.of(0L)).text()).contains("with 0 records");
        assertThat(Effect.ofReaders("queue", null)).singleElement().asString().contains("unknown");
    }
}
