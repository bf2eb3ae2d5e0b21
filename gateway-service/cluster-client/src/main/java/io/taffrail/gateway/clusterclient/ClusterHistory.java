package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.wire.HistoryLine;
import io.taffrail.protocol.wire.HistoryQuery;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Queries the controllers for the history of cluster changes. */
public interface ClusterHistory {

    /** The most recent matching entries, newest first. */
    CompletableFuture<CallResult<List<HistoryLine>>> lines(HistoryQuery query);
}
