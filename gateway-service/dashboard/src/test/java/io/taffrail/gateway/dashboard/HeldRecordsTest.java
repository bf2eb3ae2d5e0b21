package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.HeldRecordsResponse.Cause;
import io.taffrail.protocol.wire.HeldRecordsResponse.Held;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a disk alert says about the groups that hold records. */
class HeldRecordsTest {

    private static final UUID ID = new UUID(0, 1);
    private static final MetadataImage IMAGE =
            MetadataImage.EMPTY
                    .evolve(
                            new TopicCreated(
                                    new TopicImage(
                                            ID,
                                            "orders",
                                            false,
                                            List.of(
                                                    PartitionImage.created(
                                                            0, List.of(1, 2), List.of(1, 2))))),
                            1)
                    .evolve(
                            new ConfigChanged(
                                    ConfigResource.topic("orders"),
                                    "retention.groups",
                                    "billing,audit,current"),
                            2);

    private final HeldRecords held =
            new HeldRecords(
                    IMAGE,
                    List.of(
                            new Held(ID, "billing", Cause.POSITION, 1, 5, 2_000_000),
                            new Held(ID, "audit", Cause.NO_POSITION, 1, 9, 3_000_000),
                            new Held(ID, "current", Cause.POSITION, 1, 0, 0),
                            new Held(ID, "removed", Cause.POSITION, 1, 9, 3_000_000)),
                    0);

    @Test
    void aFollowersAlertNamesTheLargestHoldersAndTheRemedy() {
        assertThat(held.onDiskOf(2, _ -> true))
                .contains(
                        ": about 3.0 MB of orders by audit (no position), about 2.0 MB of orders by billing.",
                        "taffrail topic alter orders --stop-keeping-for audit");
    }

    @Test
    void hiddenTopicsAndThoseOfOtherBrokersAreOmitted() {
        assertThat(held.onDiskOf(1, _ -> false)).isEmpty();
        assertThat(held.onDiskOf(3, _ -> true)).isEmpty();
    }
}
