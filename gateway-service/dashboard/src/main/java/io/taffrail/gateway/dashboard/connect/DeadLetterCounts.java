package io.taffrail.gateway.dashboard.connect;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Counts the records in a connector's dead-letter topic. */
public record DeadLetterCounts(ClusterMetadata metadata, PartitionReader reader) {

    /** Blocks. Empty if the count is unknown. */
    public OptionalLong of(String name) {
        MetadataImage image = metadata.image();
        TopicImage topic = image.topic(name);
        if (topic == null) {
            return image.clusterId().isEmpty() ? OptionalLong.empty() : OptionalLong.of(0);
        }
        List<TopicPartition> partitions =
                IntStream.range(0, topic.partitions().size())
                        .mapToObj(index -> new TopicPartition(name, index))
                        .toList();
        return sum(partitions, PartitionReader.EARLIEST)
                .flatMap(start -> sum(partitions, PartitionReader.LATEST).map(end -> end - start))
                .fold(OptionalLong::of, _ -> OptionalLong.empty());
    }

    private CallResult<Long> sum(List<TopicPartition> partitions, long position) {
        return CallResult.all(reader.offsets(partitions, position).join())
                .map(offsets -> offsets.values().stream().mapToLong(Long::longValue).sum());
    }
}
