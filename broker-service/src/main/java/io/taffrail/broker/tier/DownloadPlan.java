package io.taffrail.broker.tier;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts the downloads for one reader of several partitions. The reader may have as many blocks in
 * the cache as it has finished in the last second, so it downloads only what it can take next. Its
 * speed is derived from its offsets, because not every client has a session.
 */
public final class DownloadPlan {
    private static final int BLOCKS_MIN = 2;

    /** As many as a response holds. They wait for memory, whereas further blocks are optional. */
    private static final int NEEDED_BLOCKS_MAX = 8;

    private static final int BLOCKS_MAX = 24;

    /**
     * @param blocks from the reader's offset on; empty while the index is not in memory
     */
    private record Position(TieredLog log, long offset, List<Extent> blocks) {
        RemotePartition partition() {
            return log.remote().partition();
        }
    }

    /** The positions whose block is cached or on its way. */
    private final List<Position> begun = new ArrayList<>();

    private final List<Position> others = new ArrayList<>();
    private int recentBlocks;

    /** Partitions take turns in the order in which they are added. */
    public void add(TieredLog log, long offset) {
        RemotePartition partition = log.remote().partition();
        boolean isRemote = offset >= log.logStartOffset() && !log.isLocal(offset);
        List<Extent> blocks = isRemote ? knownBlocks(log, offset) : List.of();
        recentBlocks +=
                partition.recentlyFinished(
                        blocks.isEmpty() ? offset : blocks.getFirst().startOffset(),
                        BLOCKS_MAX - recentBlocks);
        if (isRemote) {
            boolean isBegun = !blocks.isEmpty() && partition.has(blocks.getFirst());
            (isBegun ? begun : others).add(new Position(log, offset, blocks));
        }
    }

    private static List<Extent> knownBlocks(TieredLog log, long offset) {
        try {
            return log.remote().downloading(false).locate(offset);
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Starts the downloads that the reader waits for, and those that it will need next. */
    public void start() {
        int needed = Math.clamp(recentBlocks, BLOCKS_MIN, NEEDED_BLOCKS_MAX);
        for (Position next : others) {
            if (begun.size() < needed || (next.blocks.isEmpty() && begun.size() < recentBlocks)) {
                request(next, begun.size() < needed);
            } else if (begun.size() >= recentBlocks
                    || !next.partition().prefetch(next.blocks.getFirst())) {
                return;
            }
            begun.add(next);
        }
        readAhead();
    }

    private static void request(Position position, boolean includesBlock) {
        try {
            if (includesBlock) {
                var _ =
                        position.log
                                .remote()
                                .blockAt(position.offset, position.log.local().logStartOffset());
            } else {
                var _ = position.log.remote().locate(position.offset);
            }
        } catch (IOException e) {
            // The download wakes the reader, whose next read reports a failure.
        }
    }

    /** Continues only in the partitions that the reader has begun. */
    public void readAhead() {
        int left = recentBlocks - begun.size();
        for (int depth = 1; depth < BLOCKS_MAX && left > 0; depth++) {
            for (Position each : begun) {
                if (left > 0
                        && depth < each.blocks.size()
                        && !each.log.isLocal(each.blocks.get(depth).startOffset())) {
                    left = each.partition().prefetch(each.blocks.get(depth)) ? left - 1 : 0;
                }
            }
        }
    }
}
