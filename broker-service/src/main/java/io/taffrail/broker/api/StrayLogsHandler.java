package io.taffrail.broker.api;

import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.StrayAdoption;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.StrayLog;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import io.taffrail.protocol.wire.StrayLogsResponse.Stray;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles StrayLogs v0, a Taffrail extension. Each request runs on a virtual thread, because it
 * blocks on disk I/O.
 */
final class StrayLogsHandler implements ApiHandler {

    private static final Logger LOG = LoggerFactory.getLogger(StrayLogsHandler.class);

    private final LogDirStore store;
    private final Partitions partitions;

    StrayLogsHandler(LogDirStore store, Partitions partitions) {
        this.store = store;
        this.partitions = partitions;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.STRAY_LOGS);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(StrayLogsRequest.class);
        Thread.startVirtualThread(() -> {
            try {
                exchange.respond(respond(request));
            } catch (IOException | RuntimeException e) {
                LOG.error("StrayLogs {} failed", request.action(), e);
                exchange.respond(error(Errors.KAFKA_STORAGE_ERROR, e + ". See the broker's log."));
            }
        });
    }

    private StrayLogsResponse respond(StrayLogsRequest request) throws IOException {
        return switch (request.action()) {
            case COUNT -> new StrayLogsResponse(store.strayCount(), List.of());
            case LIST -> {
                List<Stray> all = store.strays().stream().map(StrayLogsHandler::describe).toList();
                yield new StrayLogsResponse(all.size(), all);
            }
            case REMOVE, ADOPT -> change(request);
        };
    }

    /** One at a time, so that no log is removed while it is being adopted. */
    private synchronized StrayLogsResponse change(StrayLogsRequest request) throws IOException {
        StrayLog stray =
                store.strays().stream()
                        .filter(each ->
                                each.isLog() && each.path().toString().equals(request.path()))
                        .findFirst()
                        .orElse(null);
        if (stray == null) {
            return error(
                    Errors.RESOURCE_NOT_FOUND,
                    request.path()
                            + " is not a stray log of this broker. See `taffrail stray list`.");
        }
        if (request.action() == StrayLogsRequest.Action.REMOVE) {
            store.removeStray(stray);
        } else {
            Partition partition = partitions.find(request.topicId(), request.partition());
            if (partition == null) {
                return error(
                        Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        "The broker has no replica of partition %d yet. Retry."
                                .formatted(request.partition()));
            }
            try {
                StrayAdoption.adopt(partition, stray).join();
            } catch (CompletionException e) {
                return error(
                        Errors.INVALID_REQUEST,
                        String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage()));
            }
        }
        return new StrayLogsResponse(store.strayCount(), List.of());
    }

    private static Stray describe(StrayLog stray) {
        PartitionName name = stray.partition();
        return new Stray(
                stray.path().toString(),
                name == null ? null : name.topic(),
                name == null ? -1 : name.partition(),
                stray.baseOffset(),
                stray.sizeBytes());
    }

    private static StrayLogsResponse error(Errors error, String message) {
        return StrayLogsResponse.error(error.code(), message);
    }
}
