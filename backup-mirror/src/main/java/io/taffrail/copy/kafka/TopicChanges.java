package io.taffrail.copy.kafka;

import io.taffrail.kernel.metadata.ConfigResource;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Creates and changes many topics at once. Each method returns the topics that were rejected, with
 * the reasons, and throws for a retriable error. Each can be repeated.
 */
public final class TopicChanges {

    private static final int TOPICS_AT_ONCE = 100;
    private static final int TIMEOUT_MS = 30_000;

    private final Router router;

    public record NewTopic(
            String name, int partitions, int replicas, Map<String, String> settings) {}

    public record Change(String topic, Map<String, String> set, Set<String> deleted) {}

    public TopicChanges(Router router) {
        this.router = router;
    }

    public Map<String, String> create(Collection<NewTopic> topics, boolean isDryRun)
            throws IOException {
        Map<String, String> rejected = new TreeMap<>();
        for (List<NewTopic> some : windows(topics)) {
            var request =
                    new CreateTopicsRequestData()
                            .setTimeoutMs(TIMEOUT_MS)
                            .setValidateOnly(isDryRun);
            some.forEach(each -> request.topics().add(Administration.creatable(each)));
            for (var result :
                    router.send(router.anyBroker(), request, 7, CreateTopicsResponseData.class)
                            .topics()) {
                if (result.errorCode() != Errors.TOPIC_ALREADY_EXISTS.code()) {
                    note(rejected, result.name(), result.errorCode(), result.errorMessage());
                }
            }
        }
        return rejected;
    }

    /**
     * @param partitions the new number for each topic
     */
    public Map<String, String> grow(Map<String, Integer> partitions) throws IOException {
        Map<String, String> rejected = new TreeMap<>();
        for (var some : windows(partitions.entrySet())) {
            var request = new CreatePartitionsRequestData().setTimeoutMs(TIMEOUT_MS);
            some.forEach(each ->
                    request.topics()
                            .add(
                                    new CreatePartitionsTopic()
                                            .setName(each.getKey())
                                            .setCount(each.getValue())
                                            .setAssignments(null)));
            for (var result :
                    router.send(router.anyBroker(), request, 3, CreatePartitionsResponseData.class)
                            .results()) {
                note(rejected, result.name(), result.errorCode(), result.errorMessage());
            }
        }
        return rejected;
    }

    public Map<String, String> configure(Collection<Change> changes) throws IOException {
        return configure(changes, false);
    }

    public Map<String, String> configure(Collection<Change> changes, boolean isDryRun)
            throws IOException {
        Map<String, String> rejected = new TreeMap<>();
        for (List<Change> some : windows(changes)) {
            var request = new IncrementalAlterConfigsRequestData().setValidateOnly(isDryRun);
            some.forEach(each ->
                    request.resources()
                            .add(
                                    Administration.altered(
                                            ConfigResource.topic(each.topic()),
                                            each.set(),
                                            each.deleted())));
            for (var result :
                    router.send(
                                    router.anyBroker(),
                                    request,
                                    1,
                                    IncrementalAlterConfigsResponseData.class)
                            .responses()) {
                note(rejected, result.resourceName(), result.errorCode(), result.errorMessage());
            }
        }
        return rejected;
    }

    private static <T> List<List<T>> windows(Collection<T> all) {
        return all.stream().gather(Gatherers.windowFixed(TOPICS_AT_ONCE)).toList();
    }

    private static void note(
            Map<String, String> rejected, String topic, short errorCode, @Nullable String message)
            throws IOException {
        String why = Router.rejection(errorCode, message);
        if (why != null) {
            rejected.put(topic, why);
        }
    }
}
