package io.taffrail.systemtest.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build opens the data of every earlier level, and returns what that level's build did. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class StoredDataTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest
    @MethodSource("io.taffrail.systemtest.stored.Sample#ofNodes")
    void aNodeKeepsItsData(Sample sample) throws Exception {
        open(sample);
    }

    @Tag("alone")
    @ParameterizedTest
    @MethodSource("io.taffrail.systemtest.stored.Sample#ofClusters")
    void aClusterKeepsItsData(Sample sample) throws Exception {
        open(sample);
    }

    private void open(Sample sample) throws Exception {
        List<String> stored = sample.unpack(directory);
        try (var nodes = SampleNodes.of(sample.shape(), directory, SourceTree.ROOT)) {
            nodes.start();
            try (var admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()))) {
                assertThat(Contents.of(nodes, admin, sample.level()))
                        .containsExactlyElementsOf(stored);
                assertThat(level(admin))
                        .isEqualTo(Math.max(sample.level(), RulesLevels.SUPPORTED.min()));
                continuesAtTheEnd(nodes, admin);
            }
        }
    }

    private static int level(Admin admin) throws Exception {
        FeatureMetadata features = admin.describeFeatures().featureMetadata().get();
        return features.finalizedFeatures().get(RulesLevels.FEATURE).maxVersionLevel();
    }

    private static void continuesAtTheEnd(SampleNodes nodes, Admin admin) throws Exception {
        var orders = Workload.ORDERS;
        long end =
                admin.listOffsets(Map.of(orders, OffsetSpec.latest()))
                        .partitionResult(orders)
                        .get()
                        .offset();
        try (var producer = Workload.producer(nodes, Map.of())) {
            var record = new ProducerRecord<>(orders.topic(), orders.partition(), "key", "new");
            assertThat(producer.send(record).get().offset()).isEqualTo(end);
        }
    }
}
