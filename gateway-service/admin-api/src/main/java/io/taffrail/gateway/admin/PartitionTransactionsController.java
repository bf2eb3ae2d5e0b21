package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.admin.TransactionResources.OpenInPartition;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Filter;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Listed;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Open;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The open transactions in a partition, as reported by its leader. A transaction that no
 * coordinator tracks is hanging, and blocks {@code read_committed} consumers until it is aborted
 * here (KIP-664).
 */
@RestController
@RequestMapping(
        path = "/v3/clusters/{cluster}/topics/{topic}/partitions",
        produces = "application/json")
@Tag(name = "transactions (v3)")
public final class PartitionTransactionsController {

    private static final String TRANSACTIONS = "transactions";

    private final Cluster cluster;
    private final TransactionDirectory directory;

    /**
     * @param directory reports whether a coordinator tracks a transaction, including those that the
     *     caller may not see
     */
    public PartitionTransactionsController(Cluster cluster, TransactionDirectory directory) {
        this.cluster = cluster;
        this.directory = directory;
    }

    /** Lists the open transactions in all partitions of the topic. */
    @GetMapping("/-/transactions")
    Listing<OpenInPartition> ofTopic(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name) {
        List<TopicPartition> partitions =
                cluster.topic(clusterId, name).partitions().stream()
                        .map(each -> new TopicPartition(name, each.partition()))
                        .toList();
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaPartitionTransactionList",
                addresses.list("topics", name, "partitions", "-", TRANSACTIONS),
                open(partitions, clusterId, addresses));
    }

    @GetMapping("/{partition}/transactions")
    Listing<OpenInPartition> ofPartition(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number) {
        cluster.partition(clusterId, name, number);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaPartitionTransactionList",
                addresses.list("topics", name, "partitions", number, TRANSACTIONS),
                open(List.of(new TopicPartition(name, number)), clusterId, addresses));
    }

    private List<OpenInPartition> open(
            List<TopicPartition> partitions, String clusterId, Addresses addresses) {
        Map<TopicPartition, CallResult<List<Open>>> responses =
                cluster.transactionDirectory().openIn(partitions).join();
        Map<TopicPartition, List<Open>> open = new HashMap<>();
        responses.forEach(
                (partition, response) -> open.put(partition, Cluster.valueOrThrow(response)));
        Map<Long, String> ids = ids(open.values().stream().flatMap(List::stream).toList());
        List<OpenInPartition> all = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            open.getOrDefault(partition, List.of()).stream()
                    .sorted(Comparator.comparingLong(Open::startOffset))
                    .forEach(each ->
                            all.add(
                                    resource(
                                            partition,
                                            each,
                                            ids.get(each.producerId()),
                                            clusterId,
                                            addresses)));
        }
        return all;
    }

    /** The transactional ids of the producers whose transaction is open at a coordinator. */
    private Map<Long, String> ids(List<Open> open) {
        Set<Long> producers = new LinkedHashSet<>();
        open.forEach(each -> producers.add(each.producerId()));
        Map<Long, String> ids = new HashMap<>();
        if (!producers.isEmpty()) {
            cluster.await(directory.list(Filter.openOf(producers)))
                    .forEach((Listed each) -> ids.put(each.producerId(), each.id()));
        }
        return ids;
    }

    private OpenInPartition resource(
            TopicPartition partition,
            Open open,
            @Nullable String id,
            String clusterId,
            Addresses addresses) {
        boolean isVisible =
                id != null
                        && cluster.caller()
                                .now()
                                .allows(
                                        io.taffrail.kernel.access.Operation.DESCRIBE,
                                        ResourceKind.TRANSACTIONAL_ID,
                                        id);
        return new OpenInPartition(
                "KafkaPartitionTransaction",
                addresses.partitionTransaction(
                        partition.topic(), partition.partition(), open.producerId()),
                clusterId,
                partition.topic(),
                partition.partition(),
                open.producerId(),
                open.producerEpoch(),
                open.startOffset(),
                IsoTime.format(open.lastMs()),
                isVisible ? id : null,
                id == null);
    }

    @Operation(
            summary = "Abort a hanging transaction",
            description =
                    "Writes an abort marker to the partition for a transaction that no"
                            + " coordinator tracks.",
            responses = {
                @ApiResponse(
                        responseCode = "204",
                        description = "The transaction was aborted in this partition."),
                @ApiResponse(
                        responseCode = "404",
                        description = "The producer has no open transaction in this partition."),
                @ApiResponse(
                        responseCode = "409",
                        description =
                                "A coordinator tracks the transaction. Abort it by its transactional id.")
            })
    @DeleteMapping("/{partition}/transactions/{producer}")
    ResponseEntity<Void> abort(
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number,
            @PathVariable("producer") long producerId) {
        cluster.partition(clusterId, name, number);
        var partition = new TopicPartition(name, number);
        CallResult<List<Open>> open = directory.openIn(List.of(partition)).join().get(partition);
        Open found =
                (open == null ? List.<Open>of() : Cluster.valueOrThrow(open))
                        .stream()
                                .filter(each -> each.producerId() == producerId)
                                .findFirst()
                                .orElseThrow(() ->
                                        Cluster.notFound(
                                                404,
                                                "Producer "
                                                        + producerId
                                                        + " has no open transaction in "
                                                        + partition
                                                        + "."));
        String id = ids(List.of(found)).get(producerId);
        if (id != null) {
            throw new ProblemException(
                    Problem.of(
                            new Rejection(
                                    ErrorCode.INVALID_TXN_STATE,
                                    "The transaction of producer "
                                            + producerId
                                            + " is not hanging: its coordinator tracks it as "
                                            + id
                                            + ". Abort it by that transactional id.")));
        }
        PlanRequest.ofThread()
                .confirm(() ->
                        Plan.of(
                                "abort_hanging_transaction",
                                "topic_name",
                                name,
                                "topic_id",
                                cluster.existing(clusterId, name).id(),
                                "partition_id",
                                number,
                                "producer_id",
                                producerId,
                                "producer_epoch",
                                found.producerEpoch(),
                                "start_offset",
                                found.startOffset()));
        cluster.execute(cluster.transactionDirectory().abort(partition, found));
        return ResponseEntity.noContent().build();
    }
}
