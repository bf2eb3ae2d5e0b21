package io.taffrail.bench.stages;

import java.util.List;

/**
 * One stage of request processing. It starts where the previous stage ends, and ends on entry to or
 * exit from a method.
 *
 * @param method the simple class name and the method name
 */
record Stage(String name, String method, boolean isUntilLeft) {

    /** The call with which every request begins. */
    static final String FIRST = "RequestParser.parse";

    static final List<Stage> PRODUCE =
            List.of(
                    until("parse", "ProduceHandler.handle"),
                    during("check", "ProduceHandler.handle"),
                    until("hand over to the partition's loop", "LeaderAppends.append"),
                    during("append", "PartitionLog.appendAll"),
                    until("hand over to the thread that syncs", "Journal.commit"),
                    during("sync", "Journal.commit"),
                    until("hand over to the partition's loop", "LeaderAppends.acknowledge"),
                    until("hand over to the connection's thread", "Connection.onAnswered"),
                    during("write the answer", "Connection.onAnswered"));

    static final List<Stage> FETCH =
            List.of(
                    until("parse", "FetchHandler.handle"),
                    until("read", "FrameWriter.response"),
                    during("write the answer", "FrameWriter.response"));

    private static Stage until(String name, String method) {
        return new Stage(name, method, false);
    }

    private static Stage during(String name, String method) {
        return new Stage(name, method, true);
    }
}
