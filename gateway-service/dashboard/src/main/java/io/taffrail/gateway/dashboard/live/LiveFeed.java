package io.taffrail.gateway.dashboard.live;

import io.taffrail.kernel.fault.Rejection;

/** The updates of one view, shared by all of its viewers. Thread-safe and non-blocking. */
interface LiveFeed {

    /** A subscription. Called under the lock of the feed, so it must not block. */
    interface Viewer {

        /**
         * @param type snapshot, delta, append or stale
         * @param json the data, shared by all viewers
         */
        void update(String type, byte[] json);

        /** The final call, if the view is unavailable or no longer exists. */
        void end(Rejection why);
    }

    void join(Viewer viewer);

    void leave(Viewer viewer);

    boolean isUnwatched();

    /** Rebuilds the view, unless a rebuild is in progress. */
    void refresh();
}
