package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.stream.Subscription.Cursor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The shared fetches that one subscription follows. Owned by its thread. */
final class JoinedFetches {
    private final SharedFetches fetches;
    private final Isolation isolation;
    private final Wakeup wakeup;
    private final Map<Cursor, SharedFetch> joined = new LinkedHashMap<>(2);

    JoinedFetches(SharedFetches fetches, Isolation isolation, Wakeup wakeup) {
        this.fetches = fetches;
        this.isolation = isolation;
        this.wakeup = wakeup;
    }

    SharedFetch join(Cursor cursor) {
        return joined.computeIfAbsent(cursor, _ -> fetches.join(cursor, isolation, wakeup));
    }

    void leave(Predicate<Cursor> isLeft) {
        joined.entrySet()
                .removeIf(entry -> {
                    boolean leaves = isLeft.test(entry.getKey());
                    if (leaves) {
                        fetches.leave(entry.getKey(), isolation, entry.getValue(), wakeup);
                    }
                    return leaves;
                });
    }
}
