package io.taffrail.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrunedSettingsTest {

    @Test
    void aPruneKeepsWhatOtherFeaturesHaveWritten() {
        Map<String, String> written =
                Map.of(
                        "retention.groups",
                        "a",
                        "retention.default.ms",
                        "1",
                        "restore.retention.paused.until.ms",
                        "1",
                        "leader.replication.throttled.replicas",
                        "*",
                        "errors.deadletterqueue.group.enable",
                        "true",
                        "min.insync.replicas",
                        "2",
                        "max.message.bytes",
                        "9");
        var own = new HashMap<>(written);
        own.putAll(Map.of("retention.ms", "1", "schedule.max.records", "1"));

        assertThat(TopicSettings.afterPrune(own, true)).isEqualTo(written);
        assertThat(TopicSettings.afterPrune(own, false)).doesNotContainKey("max.message.bytes");
    }

    @Test
    void aFileOnlyAddsToTheGroupsThatRetentionWaitsFor() {
        Map<String, String> own = Map.of("retention.groups", "b, a");

        assertThat(TopicSettings.after(own, Map.of("retention.groups", "a"), List.of("b")))
                .isEqualTo(own);
        assertThat(TopicSettings.after(own, Map.of("retention.groups", "c"), List.of("d")))
                .isEqualTo(Map.of("retention.groups", "b,a,c,d"));
    }

    @Test
    void everySettingOfAQueueIsPrunedExceptItsPause() {
        assertThat(
                        GroupConfigs.all().names().stream()
                                .filter(ShareConfigs::contains)
                                .filter(name -> !name.equals(ShareConfigs.PAUSED)))
                .containsExactlyInAnyOrderElementsOf(GroupSettings.PRUNABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "pay-*"})
    void anEmptyVariableOrAPatternIsNoPrefix(String text) {
        assertThatThrownBy(() -> new Prefixes(List.of(text)))
                .hasMessageContaining("is not a prefix");
    }

    @Test
    void aWebhooksGroupBelongsOnlyToItsTopicsPrefix() {
        var acl = new Acl("User:a", "GROUP", "webhook:pay-a:mail", "LITERAL", "ALL", "DENY", "*");

        assertThat(acl.isIn(new Prefixes(List.of("pay-")))).isTrue();
        assertThat(acl.isIn(new Prefixes(List.of("web")))).isFalse();
    }

    @Test
    void theClusterBelongsToNoPrefix() {
        var acl = new Acl("User:a", "CLUSTER", "kafka-cluster", "LITERAL", "ALTER", "ALLOW", "*");

        assertThat(acl.isIn(new Prefixes(List.of("kafka-")))).isFalse();
        assertThat(acl.isIn(Prefixes.ALL)).isTrue();
    }
}
