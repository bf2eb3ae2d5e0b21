package io.taffrail.controller.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutageLogTest {

    private static final UUID TOPIC = new UUID(7, 7);
    private static final List<Integer> BOTH = List.of(1, 2);

    private final List<String> lines = new ArrayList<>();
    private final OutageLog log = new OutageLog((level, line) -> lines.add(level + " " + line));
    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void start() {
        log.onLeadership(true);
        apply(
                BOTH.stream()
                        .map(id ->
                                new NodeRegistered(
                                        new NodeImage(
                                                id,
                                                NodeRole.of(id),
                                                1,
                                                new UUID(0, id),
                                                List.of(
                                                        new Endpoint(
                                                                Endpoint.KAFKA,
                                                                "node-" + id,
                                                                9092)),
                                                null,
                                                false,
                                                false,
                                                List.of()))));
        apply(
                Stream.of(
                        new TopicCreated(
                                new TopicImage(
                                        TOPIC,
                                        "t",
                                        false,
                                        IntStream.range(0, 1_000)
                                                .mapToObj(each ->
                                                        PartitionImage.created(each, BOTH, BOTH))
                                                .toList()))));
    }

    @Test
    void anOutageTakesThreeLines() {
        fence();
        bringBack();

        assertThat(lines)
                .containsExactly(
                        "WARN broker 1 at node-1:9092 is fenced: of the partitions that it led, 1000 moved to node 2",
                        "INFO broker 1 at node-1:9092 has returned after 1 s",
                        "INFO broker 1 is in sync again");
    }

    @Test
    void aLaterLeaderReportsOnlyTheReturn() {
        log.onLeadership(false);
        fence();
        log.onLeadership(true);
        bringBack();

        assertThat(lines).hasSize(2).allMatch(line -> line.startsWith("INFO"));
    }

    @Test
    void aSlowFollowerIsReportedOnce() {
        changes(1, List.of(1)).forEach(each -> apply(Stream.of(each)));
        apply(changes(1, BOTH).skip(1));

        assertThat(lines)
                .singleElement()
                .asString()
                .startsWith("WARN broker 2 is out of sync, first in t-0");
    }

    private void fence() {
        apply(Stream.concat(Stream.of(new NodeFenced(1, 1)), changes(2, List.of(2))));
    }

    private void bringBack() {
        apply(Stream.of(new NodeUnfenced(1, 1)));
        changes(2, BOTH).forEach(each -> apply(Stream.of(each)));
    }

    private Stream<MetadataEvent> changes(int leader, List<Integer> isr) {
        return image.topic(TOPIC).partitions().stream()
                .map(each ->
                        new PartitionChanged(
                                TOPIC,
                                each.withLeader(leader, isr, List.of()),
                                ChangeReason.LEADER_ELECTED));
    }

    /** Each entry is one second after the previous one. */
    private void apply(Stream<MetadataEvent> events) {
        MetadataImage before = image;
        long index = before.appliedIndex() + 1;
        var entry = new MetadataEntry(index, index * 1_000, "Controller", events.toList());
        image = before.evolve(entry);
        log.onApplied(entry, before, image);
    }
}
