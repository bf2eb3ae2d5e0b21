package io.taffrail.simulation.tier;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.simulation.cluster.Violation;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The objects that a committed tier needs, found without the broker's code, as
 * docs/formats/tiered-storage.md describes them.
 */
final class StoredTier {
    private final Map<String, byte[]> objects;
    private final String folder;
    private final TierImage tier;
    private final long gapEndOffset;
    private final Set<String> keys = new TreeSet<>();
    private long nextOffset;
    private long sizeBytes;

    private record Extent(
            boolean isPage, long startOffset, long endOffset, long sizeBytes, String key) {}

    /**
     * @param gapEndOffset the index may lack records before this offset
     * @throws Violation if an object is missing, or the index does not match the tier
     */
    StoredTier(Map<String, byte[]> objects, String folder, TierImage tier, long gapEndOffset) {
        this.gapEndOffset = gapEndOffset;
        this.objects = objects;
        this.folder = folder;
        this.tier = tier;
        this.nextOffset = tier.startOffset();
        if (!tier.isEmpty()) {
            addIndex(
                    key(
                            "index",
                            tier.endOffset(),
                            tier.index().leaderEpoch(),
                            tier.index().nonce()));
        }
        boolean isCounted = tier.oldestMs() != TierImage.UNKNOWN;
        if (nextOffset != tier.endOffset() || (isCounted && sizeBytes != tier.sizeBytes())) {
            throw new Violation(
                    "the index of %s lists %d bytes up to offset %d", tier, sizeBytes, nextOffset);
        }
    }

    Set<String> keys() {
        return keys;
    }

    private void addIndex(String key) {
        var in = new FieldReader(ByteBuffer.wrap(add(key)));
        Violation.require(in.u8() == 1, "an index has an unknown version");
        for (Extent each : in.list(() -> readExtent(in))) {
            if (each.endOffset <= tier.startOffset()) {
                continue;
            }
            if (each.startOffset > Math.max(nextOffset, gapEndOffset)) {
                throw new Violation(
                        "%s lacks offsets %d to %d", key, nextOffset, each.startOffset - 1);
            } else if (each.isPage) {
                addIndex(each.key);
            } else {
                add(each.key);
                nextOffset = each.endOffset;
                sizeBytes += each.sizeBytes;
            }
        }
    }

    private byte[] add(String key) {
        byte[] bytes = objects.get(key);
        if (bytes == null) {
            throw new Violation("%s is missing, but %s needs it", key, tier);
        }
        keys.add(key);
        return bytes;
    }

    private Extent readExtent(FieldReader in) {
        boolean isPage = in.bool();
        long startOffset = in.number();
        long endOffset = in.number();
        long bytes = in.number();
        skip(in, 2);
        String key = key(isPage ? "page" : "records", in.number(), in.integer(), in.fixed64());
        skip(in, 3);
        return new Extent(isPage, startOffset, endOffset, bytes, key);
    }

    private static void skip(FieldReader in, int numbers) {
        for (int i = 0; i < numbers; i++) {
            var _ = in.number();
        }
    }

    private String key(String kind, long endOffset, int epoch, long nonce) {
        String digits = Long.toString(endOffset);
        return folder
                + kind
                + "-"
                + "0".repeat(20 - digits.length())
                + digits
                + "-"
                + epoch
                + "-"
                + HexFormat.of().toHexDigits(nonce);
    }
}
