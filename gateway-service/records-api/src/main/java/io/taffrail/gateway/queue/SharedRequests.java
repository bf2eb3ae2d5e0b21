package io.taffrail.gateway.queue;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Receipt;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.queue.QueueWorker.Demand;
import io.taffrail.gateway.queue.QueueWorker.Options;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.QueueResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Merges the receives and the settlements of concurrent HTTP requests for a queue. Only small ones
 * are merged; a large one is worth its own round trip. Calls block. Thread-safe.
 */
public final class SharedRequests {

    private static final int RECORDS_MAX = QueueWorker.LIMIT_DEFAULT;
    private static final int FILTERS_MAX = 128;

    private record Receives(String topic, String group, int limit, long lockMs) {}

    /** An unavailable partition must not delay the settlements in others. */
    private record Settlements(String topic, String group, int partition, Settlement command) {}

    private final RequestMemory memory;
    private final Map<List<String>, QueueFilter> filters = new ConcurrentHashMap<>();
    private final SharedRounds<Demand, CallResult<List<String>>> receives = new SharedRounds<>();
    private final SharedRounds<List<String>, CallResult<List<QueueResult>>> settlements =
            new SharedRounds<>();

    public SharedRequests(RequestMemory memory) {
        this.memory = memory;
    }

    /**
     * Locks the records that are available now, and returns their receipts.
     *
     * @param records receives their JSON, and holds only the memory for that
     */
    public CallResult<List<String>> receive(QueueWorker worker, Options options, HeldBytes records)
            throws IOException, InterruptedException {
        if (worker.queue() instanceof CallResult.Failure<?>(Rejection why)) {
            return CallResult.failure(why);
        }
        var demand =
                new Demand(
                        worker,
                        options,
                        (json, _, _) -> {
                            // A round that fails later has appended too.
                            records.truncate(0);
                            records.append(json.array(), 0, json.size());
                            return true;
                        });
        return options.limit() > RECORDS_MAX
                ? receive(List.of(demand)).getFirst()
                : receives.call(
                        new Receives(
                                worker.topic(), worker.group(), options.limit(), options.lockMs()),
                        demand,
                        this::receive);
    }

    private List<CallResult<List<String>>> receive(List<Demand> demands)
            throws IOException, InterruptedException {
        // The responses count their bytes as they are appended, before this is released.
        try (HeldBytes room = memory.hold()) {
            Demand first = demands.getFirst();
            return room.reserve(QueueWorker.JSON_BYTES) instanceof Rejection full
                    ? Collections.nCopies(demands.size(), CallResult.failure(full))
                    : first.worker()
                            .receive(first.options().limit(), demands, filter(first.worker()));
        }
    }

    /** A request is too short to learn how large its fetch should be. */
    private QueueFilter filter(QueueWorker worker) {
        if (!worker.filter().hasConditions()) {
            return worker.filter();
        }
        if (filters.size() > FILTERS_MAX) {
            filters.clear();
        }
        return filters.computeIfAbsent(
                List.of(worker.topic(), worker.group()), _ -> worker.filter());
    }

    /** Returns one result for each receipt. */
    public CallResult<List<QueueResult>> settle(QueueWorker worker, Settlement request)
            throws IOException, InterruptedException {
        List<String> receipts = request.receipts();
        int partition = receipts.size() > RECORDS_MAX ? -1 : partitionOf(receipts, worker.group());
        if (partition < 0) {
            return worker.settle(request).join();
        }
        if (worker.queue() instanceof CallResult.Failure<?>(Rejection why)) {
            return CallResult.failure(why);
        }
        return worker.onSettled(
                settlements.call(
                        new Settlements(
                                worker.topic(), worker.group(), partition, request.of(List.of())),
                        receipts,
                        all -> settle(worker, request, all)));
    }

    /** The partition of all receipts, or -1. */
    private static int partitionOf(List<String> receipts, String group) {
        return receipts.stream()
                .mapToInt(text ->
                        Receipt.decode(text, group) instanceof Receipt r ? r.partition() : -1)
                .reduce((one, other) -> one == other ? one : -1)
                .orElse(-1);
    }

    private static List<CallResult<List<QueueResult>>> settle(
            QueueWorker worker, Settlement command, List<List<String>> receipts) {
        CallResult<List<QueueResult>> all =
                worker.settleUnchecked(command.of(receipts.stream().flatMap(List::stream).toList()))
                        .join();
        List<CallResult<List<QueueResult>>> results = new ArrayList<>();
        int from = 0;
        for (List<String> each : receipts) {
            int first = from;
            results.add(all.map(items -> items.subList(first, first + each.size())));
            from += each.size();
        }
        return results;
    }
}
