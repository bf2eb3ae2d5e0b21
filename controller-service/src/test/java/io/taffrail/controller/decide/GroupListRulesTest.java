package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.access.AccessChange.StoreGroupList;
import io.taffrail.kernel.access.GroupList;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ImageCodec;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupListRulesTest {

    private final Given given = Given.brokers(1);
    private final GroupList lasting = new GroupList(Set.of("a", "b"), Long.MAX_VALUE);

    private static ChangeAccess store(GroupList list) {
        return new ChangeAccess(new StoreGroupList(list));
    }

    @Test
    void aSnapshotKeepsAListUntilItsLatestExpiry() {
        given.when(store(new GroupList(Set.of("ab"), 0)));
        given.when(store(lasting));
        given.when(store(new GroupList(lasting.names(), 0)));

        assertThat(
                        ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image)))
                                .access()
                                .groupLists())
                .isEqualTo(Map.of(lasting.id(), lasting));
    }

    @Test
    void aLowerLevelHasNoLists() {
        given.when(store(lasting));
        given.when(new UpdateFeature(FeatureRules.RULES, (short) 10, true));

        assertThat(given.image.access().groupLists()).isEmpty();
        assertThat(given.rejection(store(lasting))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }

    @Test
    void allListsTogetherHaveALimit() {
        given.when(store(new GroupList(Set.of("x".repeat(15_999_999)), Long.MAX_VALUE)));

        assertThat(given.rejection(store(lasting))).isEqualTo(ErrorCode.POLICY_VIOLATION);
    }
}
