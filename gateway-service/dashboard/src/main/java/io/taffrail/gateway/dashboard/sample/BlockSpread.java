package io.taffrail.gateway.dashboard.sample;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Estimates when the records of a partition were written. The index of object storage has only the
 * time of each block's newest record, so a block is spread over the time since the previous one.
 * The first block has none, and is assumed to have the rate of the next records. Pure.
 */
final class BlockSpread {

    private BlockSpread() {}

    /**
     * The records in each interval.
     *
     * @param borders the offsets at which the intervals begin and end
     * @param isRemote whether an offset is only in object storage, and so the start of a block
     */
    static long[] counts(long[] borders, LongPredicate isRemote) {
        long[] counts = new long[borders.length - 1];
        List<Integer> busy = new ArrayList<>();
        for (int interval = 0; interval < counts.length; interval++) {
            // A later offset may be lower if a different leader responded.
            if (borders[interval + 1] > borders[interval]) {
                busy.add(interval);
            }
        }
        for (int i = 0; i < busy.size(); i++) {
            int last = busy.get(i);
            long records = borders[last + 1] - borders[last];
            int intervals = 1;
            if (isRemote.test(borders[last]) && i > 0) {
                intervals = last - busy.get(i - 1);
            } else if (isRemote.test(borders[last]) && busy.size() > 1) {
                int next = busy.get(1);
                double rate = (double) (borders[next + 1] - borders[next]) / (next - last);
                intervals = Math.clamp(Math.round(records / rate), 1, last + 1);
            }
            for (int back = 0; back < intervals; back++) {
                counts[last - back] += records / intervals + (back < records % intervals ? 1 : 0);
            }
        }
        return counts;
    }
}
