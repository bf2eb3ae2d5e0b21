package io.taffrail.gateway.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Topic;
import io.taffrail.gateway.coordinator.group.share.ShareRequest;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShareGroupExpiryTest {

    private static final long DAY_MS = 24L * 60 * 60 * 1000;

    private final MemoryCluster cluster = MemoryCluster.inVirtualTime(Clock.system());
    private final GroupCoordinator coordinator = (GroupCoordinator) cluster.localGroups();
    private final ShareGroupExpiry expiry =
            new ShareGroupExpiry(
                    coordinator, coordinator::settings, this::image, cluster.linked().admin());
    private ShareRequest.Register afterDeletion;
    private int imageReads;

    /** The expiry reads the image between the deletions of a group and of its settings. */
    private MetadataImage image() {
        if (afterDeletion != null && ++imageReads == 2) {
            coordinator.route(afterDeletion);
        }
        return cluster.image();
    }

    @BeforeEach
    void createQueue() {
        cluster.startCoordinators();
        use("jobs");
        configure(QueueDefaults.of(cluster.image()));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aGroupAndItsDefaultsExpireAWeekAfterItsLastTopic() {
        pass(30);
        cluster.result(() -> cluster.deleteTopic("jobs"));
        pass(7);
        assertThat(exists()).isTrue();

        pass(1);

        assertThat(exists()).isFalse();
        assertThat(cluster.image().configuredResources())
                .doesNotContain(ConfigResource.group("workers"));
    }

    @Test
    void settingsThatAUserHasChangedStay() {
        configure(Map.of(ShareConfigs.RETRY_BACKOFF_MS, "2000"));
        cluster.result(() -> cluster.deleteTopic("jobs"));

        pass(8);

        assertThat(exists()).isFalse();
        assertThat(cluster.image().configs(ConfigResource.group("workers")))
                .containsEntry(ShareConfigs.ISOLATION_LEVEL, "read_committed");
    }

    @Test
    void aNewTopicStartsTheTimeOver() {
        cluster.result(() -> cluster.deleteTopic("jobs"));
        pass(6);
        use("jobs");
        pass(1);
        cluster.result(() -> cluster.deleteTopic("jobs"));

        pass(6);

        assertThat(exists()).isTrue();
    }

    @Test
    void aQueueThatIsCreatedDuringTheExpiryKeepsTheDefaults() {
        cluster.result(() -> cluster.deleteTopic("jobs"));
        pass(7);
        cluster.addTopic("new", 1);
        var register =
                new ShareRequest.Register(
                        "workers", List.of(Topic.of(cluster.image().topic("new"))), false);
        afterDeletion = register;

        pass(1);

        assertThat(exists()).isTrue();
        assertThat(QueueDefaults.areAllSettingsOf("workers", cluster.image())).isTrue();
    }

    private void use(String topic) {
        cluster.addTopic(topic, 1);
        List<Topic> topics = List.of(Topic.of(cluster.image().topic(topic)));
        cluster.result(
                () -> coordinator.route(new ShareRequest.Register("workers", topics, false)));
    }

    private void configure(Map<String, String> settings) {
        List<ConfigChange> changes =
                settings.entrySet().stream()
                        .map(each -> new ConfigChange(each.getKey(), each.getValue()))
                        .toList();
        cluster.result(() -> cluster.alterConfigs(ConfigResource.group("workers"), changes));
    }

    private void pass(int days) {
        for (int day = 0; day < days; day++) {
            cluster.result(() -> expiry.check(DAY_MS).thenApply(CallResult::of));
        }
    }

    private boolean exists() {
        return cluster.result(() ->
                coordinator
                        .route(new ShareRequest.Describe("workers"))
                        .thenApply(found -> CallResult.of(found instanceof CallResult.Success<?>)));
    }
}
