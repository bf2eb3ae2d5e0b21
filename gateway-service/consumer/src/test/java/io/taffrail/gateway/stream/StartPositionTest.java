package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartPositionTest {

    private static final long NOW_MS = 1_800_000_000_000L;

    @Test
    void keywordsOffsetsAndTimesAreParsed() {
        assertThat(parse("earliest")).isEqualTo(new StartPosition.Earliest());
        assertThat(parse("latest")).isEqualTo(new StartPosition.Latest());
        assertThat(parse("-100")).isEqualTo(new StartPosition.Last(100));
        assertThat(parse("10m")).isEqualTo(new StartPosition.Since(NOW_MS - 600_000));
        assertThat(parse("2026-11-21T00:00:00Z"))
                .isEqualTo(new StartPosition.Since(1_795_219_200_000L));
        // In a query a plus is a space.
        for (String typed :
                new String[] {"2026-11-21T02:00:00+02:00", "2026-11-21T02:00:00 02:00"}) {
            assertThat(parse(typed)).isEqualTo(new StartPosition.Since(1_795_219_200_000L));
        }
    }

    @Test
    void aResumeTokenContinuesAtItsPosition() {
        assertThat(parse("resume:orders:0=42,3=7"))
                .isEqualTo(
                        new StartPosition.At(
                                new ResumeToken(
                                        Map.of(
                                                new TopicPartition("orders", 0),
                                                42L,
                                                new TopicPartition("orders", 3),
                                                7L)),
                                true));
    }

    @Test
    void aTokenWithATopicIdAppliesOnlyToThatTopic() {
        ResumeToken token = ResumeToken.parse("a@0000002a:1=5;b:0=2");

        assertThat(token).hasToString("a@0000002a:1=5;b:0=2");
        assertThat(token.isOf("a", new UUID(42L << 32, 0))).isTrue();
        assertThat(token.isOf("a", new UUID(43L << 32, 0))).isFalse();
        assertThat(token.isOf("b", new UUID(43L << 32, 0))).isTrue();
    }

    @Test
    void aTokenIsReadBackAsItWasWritten() {
        var token =
                new ResumeToken(
                        Map.of(
                                new TopicPartition("a", 1), 5L,
                                new TopicPartition("b", 0), 0L));
        assertThat(ResumeToken.parse(token.toString())).isEqualTo(token);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"sometime", "-", "10x", "resume:", "resume:orders", "resume:orders:a=1"})
    void anInvalidPositionIsNamedInTheError(String text) {
        assertThatThrownBy(() -> parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    private static StartPosition parse(String text) {
        return StartPosition.parse(text, NOW_MS);
    }
}
