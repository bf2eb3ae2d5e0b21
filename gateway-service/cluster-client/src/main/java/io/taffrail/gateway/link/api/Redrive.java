package io.taffrail.gateway.link.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.QueueLeaders;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.Received;
import io.taffrail.gateway.link.WorkQueue;
import io.taffrail.gateway.link.WorkQueue.Redriven;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Makes the source records of a group's dead letters available again. */
record Redrive(QueueLeaders leaders, String group) {

    private static final long REDRIVE_RETRY_MS = 1_000;

    CompletableFuture<Answer<Redriven>> run(
            TopicImage topic, WorkQueue letters, Received received) {
        List<String> done = new ArrayList<>();
        List<String> own = new ArrayList<>();
        List<Item> items = new ArrayList<>();
        try {
            received.forEach((job, record) -> {
                DeadLetter letter = DeadLetter.of(record);
                if (letter != null
                        && letter.group().equals(group)
                        && letter.topicId().equals(topic.id())
                        && topic.partition(letter.partition()) != null) {
                    own.add(job.receipt());
                    items.add(new Item(letter.partition(), letter.offset(), 0));
                } else {
                    done.add(job.receipt());
                }
            });
        } catch (CorruptBatchException e) {
            return completedFuture(Answer.refused(Read.corrupt(e)));
        }
        return leaders.send(QueueCommand.of(group, topic.id(), Action.REDRIVE, items))
                .thenCompose(results -> {
                    List<String> postponed = new ArrayList<>();
                    int deleted = 0;
                    for (int i = 0; i < own.size(); i++) {
                        boolean isDeleted =
                                results.get(i).hasFailedWith(Rejection.OFFSET_OUT_OF_RANGE);
                        deleted += isDeleted ? 1 : 0;
                        (isDeleted || results.get(i).error() == null ? done : postponed)
                                .add(own.get(i));
                    }
                    var redriven =
                            new Redriven(
                                    received.jobs().size(),
                                    own.size() - deleted - postponed.size(),
                                    deleted,
                                    postponed.size());
                    return letters.settle(done, Action.ACCEPT, QueueCommand.BY_SETTING, null)
                            .thenCombine(
                                    letters.settle(
                                            postponed, Action.RETURN, REDRIVE_RETRY_MS, null),
                                    (_, _) -> Answer.of(redriven));
                });
    }
}
