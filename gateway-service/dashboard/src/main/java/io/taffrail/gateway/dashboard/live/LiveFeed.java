package io.taffrail.gateway.dashboard.live;

import io.taffrail.kernel.fault.Rejected;

/** The updates of one view, shared by all of its viewers. Any thread; never blocks. */
interface LiveFeed {

    /** A subscription. Called under the lock of the feed, so it must not block. */
    interface Viewer {

        /**
         * @param type snapshot, delta, append or stale
         * @param json the data, shared by all viewers
         */
        void update(String type, byte[] json);

        /** The view does not exist, or exists no longer; the last call. */
        void end(Rejected why);
    }

    void join(Viewer viewer);

    void leave(Viewer viewer);

    boolean isUnwatched();

    /** Builds the view again, unless that is still running. */
    void refresh();
}
