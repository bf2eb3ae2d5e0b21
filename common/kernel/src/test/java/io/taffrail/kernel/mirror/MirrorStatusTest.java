package io.taffrail.kernel.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.mirror.MirrorStatus.Partition;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The stored form of a mirror's status, and the lag that follows from it. */
class MirrorStatusTest {

    private static final Partition BEHIND = new Partition(10, 7, 600, 1, -2, null);
    private static final MirrorStatus STATUS =
            new MirrorStatus(
                    1_000,
                    List.of(
                            BEHIND,
                            new Partition(5, 4, 900, 0, 3, new Problem(Problem.Kind.GAP, "x", 2))));

    @Test
    void theFirstVersionStaysReadable() {
        String stored = "00d00f04" + "140eb009020300" + "0a08880e00060101" + "027804";

        assertThat(decode(stored)).isEqualTo(STATUS);
        assertThat(MirrorStatus.decode(ByteBuffer.wrap(STATUS.encode()))).isEqualTo(STATUS);
        assertThatThrownBy(() -> decode("7f00"))
                .isInstanceOf(UnreadableMetadata.class)
                .hasMessageContaining("version 127");
        assertThatThrownBy(() -> decode(stored.substring(0, 12)))
                .isInstanceOf(UnreadableMetadata.class);
    }

    @Test
    void aKeyIsATopicId() {
        var id = new UUID(-1, 7);

        assertThat(MirrorStatus.topicId(ByteBuffer.wrap(MirrorStatus.key(id)))).isEqualTo(id);
        assertThat(MirrorStatus.topicId(ByteBuffer.allocate(3))).isNull();
    }

    @Test
    void theLagInTimeGrowsOnceReportsAreOverdue() {
        assertThat(STATUS.lagRecords()).hasValue(4);
        assertThat(STATUS.lagMs(3_000)).hasValue(400);
        assertThat(STATUS.lagMs(100_600)).hasValue(100_000);
        assertThat(STATUS.isStopped(31_000)).isFalse();
        assertThat(STATUS.isStopped(31_001)).isTrue();
    }

    @Test
    void oneUnknownPartitionMakesTheLagUnknown() {
        var status = new MirrorStatus(1_000, List.of(BEHIND, Partition.NOT_KNOWN));

        assertThat(status.lagRecords()).isEmpty();
        assertThat(status.lagMs(1_000)).isEmpty();
    }

    @Test
    void theLargestTopicFitsIntoARecordWithAProblemInEachPartition() {
        var problem = new Problem(Problem.Kind.OTHER, "x".repeat(100_000));
        var partition =
                new Partition(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 9, 9, problem);

        assertThat(new MirrorStatus(0, Collections.nCopies(10_000, partition)).encode().length)
                .isLessThan(
                        Integer.parseInt(
                                MirrorStatus.TOPIC_SETTINGS.get(TopicConfigs.MAX_MESSAGE_BYTES)));
    }

    private static MirrorStatus decode(String hex) {
        return MirrorStatus.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
    }
}
