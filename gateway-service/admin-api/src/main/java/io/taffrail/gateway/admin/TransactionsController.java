package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.admin.TransactionResources.PartOfTransaction;
import io.taffrail.gateway.admin.TransactionResources.Transaction;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Description;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Filter;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Listed;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Open;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.plan.Plan;
import io.taffrail.plan.Times;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Transactions by transactional id, as reported by their coordinators. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/transactions", produces = "application/json")
@Tag(name = "transactions (v3)")
public final class TransactionsController {

    private static final Comparator<TopicPartition> IN_ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    /** The number of abort attempts. The backoff between them doubles each time. */
    private static final int ATTEMPTS_MAX = 9;

    private static final Backoff BACKOFF = new Backoff(40, 5_000);

    private final Cluster cluster;
    private final ConsumerGroups groups;
    private final PartitionReader reader;

    public TransactionsController(Cluster cluster, ConsumerGroups groups, PartitionReader reader) {
        this.cluster = cluster;
        this.groups = groups;
        this.reader = reader;
    }

    @Operation(
            summary = "List transactions",
            description =
                    "Returns the latest transaction of each transactional id that the caller"
                            + " is authorized to describe.")
    @GetMapping
    Listing<Transaction> list(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @Parameter(
                            description =
                                    "Filter by state: open for all open transactions, or a state such as complete_commit.")
                    @RequestParam(name = "state", defaultValue = "")
                    String state,
            @Parameter(
                            description =
                                    "Only transactions that have been open for longer than this duration, such as 10m.")
                    @RequestParam(name = "older_than", defaultValue = "")
                    String olderThan,
            @Parameter(
                            description =
                                    "A regular expression that must match the entire transactional id.")
                    @RequestParam(name = "id", defaultValue = "")
                    String idPattern) {
        cluster.image(clusterId);
        var wanted = new Filter(states(state), List.of(), ageMs(olderThan), idPattern);
        TransactionDirectory directory = cluster.transactionDirectory();
        List<Listed> found = cluster.await(directory.list(wanted));
        Map<String, CallResult<Description>> open =
                directory
                        .describe(
                                found.stream()
                                        .filter(each ->
                                                TransactionDirectory.OPEN_STATES.contains(
                                                        each.state()))
                                        .map(Listed::id)
                                        .toList())
                        .join();
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaTransactionList",
                addresses.list("transactions"),
                found.stream()
                        .sorted(Comparator.comparing(Listed::id))
                        .map(each ->
                                open.get(each.id())
                                                instanceof
                                                CallResult.Success<Description>(var known)
                                        ? resource(known, null, clusterId, addresses)
                                        : closed(each, clusterId, addresses))
                        .toList());
    }

    /** Maps this API's complete_commit, case-insensitively, to Kafka's CompleteCommit. */
    private static List<String> states(String text) {
        if (text.isEmpty()) {
            return List.of();
        }
        if (text.equalsIgnoreCase("open")) {
            return TransactionDirectory.OPEN_STATES;
        }
        List<String> known =
                Stream.concat(
                                TransactionDirectory.OPEN_STATES.stream(),
                                Stream.of("Empty", "CompleteCommit", "CompleteAbort"))
                        .filter(each -> upper(each).equalsIgnoreCase(text))
                        .toList();
        if (known.isEmpty()) {
            throw Cluster.invalid(
                    "Unknown state '"
                            + text
                            + "'. Use open, ongoing, prepare_commit, prepare_abort,"
                            + " complete_commit, complete_abort or empty.");
        }
        return known;
    }

    private static String upper(String word) {
        return word.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
    }

    private static long ageMs(String text) {
        return text.isEmpty() ? -1 : Times.durationMs(text);
    }

    @Operation(
            summary = "Describe a transaction",
            description =
                    "Includes its partitions, and the number of records in each that"
                            + " read_committed consumers cannot read yet.",
            responses = {
                @ApiResponse(
                        responseCode = "200",
                        description = "The latest transaction of the transactional id."),
                @ApiResponse(
                        responseCode = "404",
                        description = "The transactional id does not exist.")
            })
    @GetMapping("/{transaction}")
    Transaction get(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("transaction") String id) {
        Description found = describe(clusterId, id);
        return resource(found, partitions(found), clusterId, Addresses.of(request, clusterId));
    }

    private Description describe(String clusterId, String id) {
        cluster.image(clusterId);
        CallResult<Description> response =
                cluster.transactionDirectory().describe(List.of(id)).join().get(id);
        if (response == null || isUnknown(response)) {
            throw Cluster.notFound(
                    404,
                    "Transactional id "
                            + id
                            + " does not exist. List the transactions at /v3/clusters/"
                            + clusterId
                            + "/transactions.");
        }
        return Cluster.valueOrThrow(response);
    }

    private static boolean isUnknown(CallResult<Description> response) {
        return response instanceof CallResult.Failure<Description>(Rejection why)
                && why.reason() == ErrorCode.TRANSACTIONAL_ID_NOT_FOUND;
    }

    /**
     * The transaction lists only topics that the caller may describe, so their offsets are read
     * with the gateway's own permissions.
     */
    private List<PartOfTransaction> partitions(Description transaction) {
        List<TopicPartition> partitions =
                transaction.partitions().stream().sorted(IN_ORDER).toList();
        var stable = reader.offsets(partitions, PartitionReader.LATEST, Isolation.COMMITTED).join();
        var ends = reader.offsets(partitions, PartitionReader.LATEST, Isolation.UNCOMMITTED).join();
        var open = cluster.transactionDirectory().openIn(partitions).join();
        return partitions.stream()
                .map(each ->
                        new PartOfTransaction(
                                each.topic(),
                                each.partition(),
                                startOffset(transaction, open.get(each)),
                                heldBack(stable.get(each), ends.get(each))))
                .toList();
    }

    private static @Nullable Long startOffset(
            Description transaction, @Nullable CallResult<List<Open>> open) {
        if (!(open instanceof CallResult.Success<List<Open>>(var known))) {
            return null;
        }
        return known.stream()
                .filter(each -> each.producerId() == transaction.producerId())
                .map(Open::startOffset)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable Long heldBack(
            @Nullable CallResult<Long> stable, @Nullable CallResult<Long> end) {
        return stable instanceof CallResult.Success<Long>(Long from)
                        && end instanceof CallResult.Success<Long>(Long to)
                ? Long.valueOf(Math.max(0, to - from))
                : null;
    }

    @Operation(
            summary = "Abort a transaction",
            description =
                    "Its records never become visible to read_committed consumers, and"
                            + " its producer is fenced.",
            responses = {
                @ApiResponse(responseCode = "204", description = "The transaction was aborted."),
                @ApiResponse(
                        responseCode = "404",
                        description = "The transactional id does not exist."),
                @ApiResponse(
                        responseCode = "409",
                        description = "The transactional id has no open transaction.")
            })
    @DeleteMapping("/{transaction}")
    ResponseEntity<Void> abort(
            @PathVariable("cluster") String clusterId, @PathVariable("transaction") String id)
            throws InterruptedException {
        Description found = describe(clusterId, id);
        // A commit cannot be undone once it is decided.
        if (!found.isOpen() || found.state().equals("PrepareCommit")) {
            throw new ProblemException(
                    Problem.of(
                            new Rejection(
                                    ErrorCode.INVALID_TXN_STATE,
                                    "Transactional id "
                                            + id
                                            + " has no open transaction. The state of its last"
                                            + " transaction is "
                                            + upper(found.state())
                                            + ".")));
        }
        PlanRequest.ofThread()
                .confirm(() ->
                        Plan.of(
                                "abort_transaction",
                                "transactional_id",
                                id,
                                "producer_id",
                                found.producerId(),
                                "producer_epoch",
                                found.producerEpoch(),
                                "started_at",
                                IsoTime.format(found.startMs())));
        for (int attempt = 1; ; attempt++) {
            CallResult<Done> response = cluster.transactionDirectory().abort(found).join();
            if (response instanceof CallResult.Failure<Done>(Rejection why)
                    && why.reason() == ErrorCode.INVALID_TXN_STATE) {
                throw new ProblemException(
                        PlanRequest.changed(
                                "The transaction of "
                                        + id
                                        + " ended before it could be aborted. No later transaction was aborted."));
            }
            boolean isInProgress =
                    response instanceof CallResult.Failure<Done>(Rejection why)
                            && why.reason() == ErrorCode.CONCURRENT_TRANSACTIONS;
            if (!isInProgress || attempt == ATTEMPTS_MAX) {
                Cluster.valueOrThrow(response);
                return ResponseEntity.noContent().build();
            }
            Sleeper.SYSTEM.sleep(BACKOFF.delayMs(attempt));
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    private static Transaction closed(Listed each, String clusterId, Addresses addresses) {
        return new Transaction(
                "KafkaTransaction",
                addresses.transaction(each.id()),
                clusterId,
                each.id(),
                upper(each.state()),
                each.producerId(),
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private Transaction resource(
            Description found,
            @Nullable List<PartOfTransaction> partitions,
            String clusterId,
            Addresses addresses) {
        boolean isOpen = found.isOpen() && found.startMs() >= 0;
        return new Transaction(
                "KafkaTransaction",
                addresses.transaction(found.id()),
                clusterId,
                found.id(),
                upper(found.state()),
                found.producerId(),
                found.producerEpoch(),
                isOpen ? IsoTime.format(found.startMs()) : null,
                isOpen ? Long.valueOf(Math.max(0, groups.nowMs() - found.startMs())) : null,
                found.timeoutMs(),
                found.partitions().size(),
                partitions);
    }
}
