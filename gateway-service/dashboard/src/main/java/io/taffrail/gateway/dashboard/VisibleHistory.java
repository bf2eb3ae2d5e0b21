package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.HistoryPermissions;
import io.taffrail.protocol.wire.HistoryLine;
import io.taffrail.protocol.wire.HistoryQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The history without the events of resources that a user may not describe. */
record VisibleHistory(ClusterHistory history, Access access) implements ClusterHistory {

    @Override
    public CompletableFuture<CallResult<List<HistoryLine>>> lines(HistoryQuery query) {
        return access.isUnlimited() ? history.lines(query) : fill(query, query, new ArrayList<>());
    }

    private CompletableFuture<CallResult<List<HistoryLine>>> fill(
            HistoryQuery wanted, HistoryQuery page, List<HistoryLine> found) {
        return history.lines(page)
                .thenCompose(response -> {
                    if (!(response instanceof CallResult.Success<List<HistoryLine>>(var lines))) {
                        return CompletableFuture.completedFuture(response);
                    }
                    lines.stream()
                            .filter(this::isVisible)
                            .limit((long) wanted.limit() - found.size())
                            .forEach(found::add);
                    if (found.size() == wanted.limit() || lines.size() < page.limit()) {
                        return CompletableFuture.completedFuture(CallResult.of(found));
                    }
                    var older =
                            new HistoryQuery(
                                    lines.getLast().id(),
                                    wanted.afterId(),
                                    Channel.LIMIT_MAX,
                                    wanted.kind(),
                                    wanted.text(),
                                    wanted.fromMs(),
                                    wanted.toMs());
                    return fill(wanted, older, found);
                });
    }

    boolean isVisible(HistoryLine line) {
        return HistoryPermissions.maySee(access, line.resourceType(), line.resourceName());
    }
}
