package io.taffrail.protocol.server;

import io.taffrail.protocol.server.RequestParser.Parsed;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Limits the heap of responses that are much larger than their requests. {@code
 * LargestResponsesTest} finds the APIs that are missing here.
 */
final class ResponseSizes {

    /** At most this many requests for a whole listing run at once. */
    private static final int LISTINGS_MAX = 8;

    /** All settings of a new topic, on their way from the controller to the client. */
    private static final int CREATED_TOPIC_BYTES = 12 * 1024;

    private static final int FIRST_VERSION_WITH_CONFIGS = 5;

    private ResponseSizes() {}

    /** The request without repetitions, or one that is rejected because its response cannot fit. */
    static Parsed limited(Parsed parsed, long heapBytesMax) {
        dropRepetitions(parsed.request());
        long bytes = forwardedBytes(parsed);
        if (bytes <= heapBytesMax) {
            return parsed;
        }
        return parsed.withHandler(
                new ApiHandler() {
                    @Override
                    public ApiRange range() {
                        return parsed.handler().range();
                    }

                    @Override
                    public void handle(Exchange exchange) {
                        exchange.respond(exchange.rejection(tooLarge(bytes, heapBytesMax)));
                    }
                });
    }

    static PolicyViolationException tooLarge(long bytes, long bytesMax) {
        return new PolicyViolationException(
                "the response needs %d bytes, but the limit is %d: split the request, or increase TAFFRAIL_HEAP and TAFFRAIL_DIRECT_MEMORY"
                        .formatted(bytes, bytesMax));
    }

    /** A response then describes each resource once, so the cluster's state limits its size. */
    private static void dropRepetitions(ApiMessage request) {
        switch (request) {
            case MetadataRequestData metadata ->
                    keepFirst(
                            metadata.topics(),
                            topic ->
                                    topic.topicId().equals(Uuid.ZERO_UUID)
                                            ? topic.name()
                                            : topic.topicId());
            case DescribeTopicPartitionsRequestData topics ->
                    keepFirst(topics.topics(), each -> each.name());
            case DescribeConfigsRequestData configs -> keepFirst(configs.resources(), each -> each);
            case DescribeGroupsRequestData groups -> keepFirst(groups.groups(), id -> id);
            case ConsumerGroupDescribeRequestData groups -> keepFirst(groups.groupIds(), id -> id);
            case StreamsGroupDescribeRequestData groups -> keepFirst(groups.groupIds(), id -> id);
            case ShareGroupDescribeRequestData groups -> keepFirst(groups.groupIds(), id -> id);
            case DescribeTransactionsRequestData ids -> keepFirst(ids.transactionalIds(), id -> id);
            case OffsetFetchRequestData offsets ->
                    keepFirst(
                            offsets.groups(),
                            group -> group.topics() == null ? group.groupId() : group);
            case DescribeShareGroupOffsetsRequestData offsets ->
                    keepFirst(offsets.groups(), each -> each);
            case DescribeProducersRequestData producers -> {
                Set<TopicPartition> seen = new HashSet<>();
                for (var topic : producers.topics()) {
                    topic.partitionIndexes()
                            .removeIf(index -> !seen.add(new TopicPartition(topic.name(), index)));
                }
            }
            default -> {}
        }
    }

    private static <T> void keepFirst(
            @Nullable Collection<T> listed, Function<T, @Nullable Object> key) {
        if (listed != null && listed.size() > 1) {
            Set<@Nullable Object> seen = new HashSet<>();
            listed.removeIf(each -> !seen.add(key.apply(each)));
        }
    }

    /** What a request reserves in a pool of that size for a response that is computed later. */
    static long reservedBytes(Parsed parsed, long poolBytes) {
        // The controller may take long, and other requests need the pool meanwhile.
        return isListing(parsed.request())
                ? poolBytes / LISTINGS_MAX
                : Math.min(forwardedBytes(parsed), poolBytes / 2);
    }

    private static long forwardedBytes(Parsed parsed) {
        return parsed.request() instanceof CreateTopicsRequestData create
                        && parsed.version() >= FIRST_VERSION_WITH_CONFIGS
                ? (long) create.topics().size() * CREATED_TOPIC_BYTES
                : 0;
    }

    /** A small request whose response another thread computes, and which can be very large. */
    private static boolean isListing(ApiMessage request) {
        return switch (request) {
            case OffsetFetchRequestData fetch ->
                    fetch.topics() == null
                            || fetch.groups().stream().anyMatch(group -> group.topics() == null);
            case DescribeGroupsRequestData _,
                    ConsumerGroupDescribeRequestData _,
                    ShareGroupDescribeRequestData _,
                    StreamsGroupDescribeRequestData _,
                    DescribeShareGroupOffsetsRequestData _,
                    DescribeProducersRequestData _,
                    ListGroupsRequestData _,
                    ListTransactionsRequestData _ ->
                    true;
            default -> false;
        };
    }

    /** Whether the request has to wait while the pool for responses is full. */
    static boolean mayBeLarge(Parsed parsed) {
        short key = parsed.api().key();
        if (key == ApiKeys.FETCH.id) {
            // The handler shortens the response of a fetch that lists few partitions.
            return parsed.heapBytes() > Reservations.OWN_BYTES || parsed.version() < 4;
        }
        if (RequestParser.hasRecords(key) || !ApiKeys.hasId(key)) {
            return !RequestParser.hasRecords(key);
        }
        return switch (ApiKeys.forId(key)) {
            case API_VERSIONS,
                    SASL_HANDSHAKE,
                    SASL_AUTHENTICATE,
                    HEARTBEAT,
                    CONSUMER_GROUP_HEARTBEAT,
                    STREAMS_GROUP_HEARTBEAT,
                    JOIN_GROUP,
                    SYNC_GROUP,
                    LEAVE_GROUP,
                    OFFSET_COMMIT,
                    TXN_OFFSET_COMMIT,
                    INIT_PRODUCER_ID,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    END_TXN ->
                    false;
            default -> true;
        };
    }
}
