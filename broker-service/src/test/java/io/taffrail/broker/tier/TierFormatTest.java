package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes and names of docs/formats/tiered-storage.md, which later releases must still read. */
class TierFormatTest {
    private static final ObjectName NAME = new ObjectName(ObjectName.Kind.RECORDS, 9, 3, 0xab);
    private static final String INDEX =
            "01 02 00 0a 12 d804 01 d00f 12 06 00000000000000ab 14 ea04 0d 02 06 332035 0e 3cccf4b0";
    private static final String BLOCK =
            "01 00000002 00000001 cafe 0000000000000007 0000000000000005 0000000000000008";

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    private static Extent extentOf(byte[] block) {
        return new Extent(
                5, 9, 2, -1, 0, NAME, 0, block.length, Extent.crcOf(block, 0, block.length));
    }

    @Test
    void anIndexHasFixedBytes() throws IOException {
        var extent = new Extent(5, 9, 300, -1, 1_000, NAME, 10, 309, -7);
        byte[] stored = bytes(INDEX);

        assertThat(new TierIndex(List.of(extent), LeaderEpochs.EMPTY.with(3, 5), 7).toBytes())
                .isEqualTo(stored);
        TierIndex read = TierIndex.of(stored, stored.length);
        assertThat(read.tierVersion()).isEqualTo(7);
        assertThat(read.extents()).containsExactly(extent);
        assertThat(read.epochs().toLines()).containsExactly("3 5");
    }

    @Test
    void aBlockHasFixedBytes() throws IOException {
        var aborted = new AbortedTransaction(7, 5, 8, -1);
        byte[] stored = bytes(BLOCK);
        ByteBuffer written =
                ByteBuffer.allocate(stored.length).put(Block.HEADER_BYTES, bytes("cafe"));
        Block.finish(written, 2, List.of(aborted));

        assertThat(written.array()).isEqualTo(stored);
        Block.verify(extentOf(stored), List.of(stored));
        Block read = Block.of(extentOf(stored), stored);
        assertThat(read.bytes(0, 2)).isEqualTo(ByteBuffer.wrap(bytes("cafe")));
        assertThat(read.abortedFrom(8)).containsExactly(aborted);
        assertThat(read.abortedFrom(9)).isEmpty();
    }

    @Test
    void anUnknownVersionIsRejected() {
        byte[] block = bytes(BLOCK);
        block[0] = 2;
        byte[] index = bytes(INDEX);
        index[0] = 2;
        int crcAt = index.length - Integer.BYTES;
        ByteBuffer.wrap(index).putInt(crcAt, Extent.crcOf(index, 0, crcAt));

        String message = "it has format version 2, but this release reads 1";
        assertThatThrownBy(() -> Block.verify(extentOf(block), List.of(block))).hasMessage(message);
        assertThatThrownBy(() -> TierIndex.of(index, index.length)).hasMessage(message);
    }

    @Test
    void namesAreFixedAndOthersAreNotRecognized() {
        String name = "records-00000000000000000009-3-00000000000000ab";

        assertThat(NAME).hasToString(name).isEqualTo(ObjectName.parse(name));
        assertThat(ObjectName.parse(name + ".bak")).isNull();
        assertThat(ObjectName.parse("records-09999999999999999999-3-00000000000000ab")).isNull();
        assertThat(RemotePartition.folderOf(new UUID(-1, 0)))
                .isEqualTo("topics/__________8AAAAAAAAAAA/");
        assertThat(new BrokerMark(1, new UUID(0, 2), 3, 4, 5))
                .hasToString("1_00000000-0000-0000-0000-000000000002_3_4_5");
    }
}
