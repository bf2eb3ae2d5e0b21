package io.taffrail.gateway.coordinator.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.QueueLeaders;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueResult;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Sends a queue command, and returns errors for a topic or partitions that do not exist. */
final class ShareCommands {

    private ShareCommands() {}

    static CompletableFuture<List<QueueResult>> send(
            QueueLeaders leaders,
            String group,
            CallResult<TopicImage> topic,
            Action action,
            List<Item> items) {
        return topic.fold(
                found -> send(leaders, group, found, action, items),
                why -> completedFuture(Collections.nCopies(items.size(), QueueResult.failed(why))));
    }

    private static CompletableFuture<List<QueueResult>> send(
            QueueLeaders leaders, String group, TopicImage topic, Action action, List<Item> items) {
        // A partition is sent once, however often a request repeats it. Its last item applies.
        Map<Integer, Item> existing = new LinkedHashMap<>();
        items.stream()
                .filter(item -> topic.partition(item.partition()) != null)
                .forEach(item -> existing.put(item.partition(), item));
        return leaders.send(
                        QueueCommand.of(group, topic.id(), action, List.copyOf(existing.values())))
                .thenApply(results -> {
                    Iterator<QueueResult> next = results.iterator();
                    Map<Integer, QueueResult> byPartition = new HashMap<>();
                    existing.keySet().forEach(partition -> byPartition.put(partition, next.next()));
                    return items.stream()
                            .map(item ->
                                    byPartition.computeIfAbsent(
                                            item.partition(), _ -> unknown(topic, item)))
                            .toList();
                });
    }

    private static QueueResult unknown(TopicImage topic, Item item) {
        return QueueResult.failed(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                "topic " + topic.name() + " has no partition " + item.partition());
    }
}
