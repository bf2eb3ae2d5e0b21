package io.taffrail.gateway.purge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.reset.ResetTarget;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log that has 10 to 20. */
class PurgeRuleTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long NOW_MS = 1_000_000;

    @Test
    void eachTargetSaysWhatStays() {
        assertThat(wanted("latest")).isEqualTo(20);
        assertThat(wanted("12")).isEqualTo(12);
        assertThat(wanted("10m")).isEqualTo(17);
        assertThat(wanted("orders:0=11")).isEqualTo(11);
        assertThat(wanted("orders:1=11")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"earliest", "+5", "-5", "group:billing", "soon"})
    void whatSaysNothingAboutOldRecordsIsRefused(String before) {
        assertThatThrownBy(() -> PurgeRule.parse(before, NOW_MS))
                .hasMessageContaining("'" + before + "' is not a valid position for a deletion");
    }

    @Test
    void recordsThatAreGoneDoNotComeBackAndNoneBehindTheEndCanGo() {
        assertThat(new ShortenedLog(ORDERS, 10, 20, 3))
                .satisfies(log -> {
                    assertThat(log.newStartOffset()).isEqualTo(10);
                    assertThat(log.records()).isZero();
                    assertThat(PurgeRule.objection(log)).isNull();
                });
        assertThat(new ShortenedLog(ORDERS, 10, 20, 20).records()).isEqualTo(10);
        assertThat(PurgeRule.objection(new ShortenedLog(ORDERS, 10, 20, 21)))
                .isEqualTo(
                        "Offset 21 is beyond the end of orders-0, which is 20. Use a lower offset, or latest to delete all records.");
    }

    @Test
    void compactedAndInternalTopicsKeepTheirRecords() {
        var orders = new TopicImage(new UUID(0, 1), "orders", false, List.of());
        var internal = new TopicImage(new UUID(0, 2), "__consumer_offsets", true, List.of());
        assertThat(PurgeRule.refusal(orders, List.of("delete"))).isEmpty();
        assertThat(PurgeRule.refusal(orders, List.of("compact", "delete"))).isEmpty();
        assertThat(PurgeRule.refusal(orders, List.of())).isEmpty();
        assertThat(PurgeRule.refusal(orders, List.of("compact")))
                .hasValueSatisfying(refusal ->
                        assertThat(refusal.reason()).isEqualTo(Rejection.POLICY_VIOLATION));
        var schemas = new TopicImage(new UUID(0, 3), "_schemas", false, List.of());
        assertThat(PurgeRule.refusal(schemas, List.of("delete")))
                .hasValueSatisfying(
                        refusal -> assertThat(refusal.message()).contains("delete the subjects"));
        assertThat(PurgeRule.refusal(internal, List.of("delete")))
                .hasValueSatisfying(refusal ->
                        assertThat(refusal.reason()).isEqualTo(Rejection.INVALID_TOPIC_EXCEPTION));
    }

    private static Long wanted(String before) {
        ResetTarget target = PurgeRule.parse(before, NOW_MS);
        return PurgeRule.wanted(target, ORDERS, 20, 17L);
    }
}
