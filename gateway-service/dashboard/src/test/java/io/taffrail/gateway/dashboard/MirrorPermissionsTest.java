package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.mirror.MirroredTopic;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who sees the problems in a topic's status, which can concern any group or user. */
class MirrorPermissionsTest {

    private static final String TEXT = "The offsets of group payroll are not copied.";
    private static final Access USER = new Describing(false);
    private static final Access SUPER_USER = new Describing(true);

    private record Describing(boolean isUnlimited) implements Access {
        @Override
        public Caller caller() {
            throw new AssertionError();
        }

        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return allowsAny(operation, kind);
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return kind == ResourceKind.TOPIC;
        }
    }

    @Test
    void onlyASuperUserSeesAPartitionsProblemOfNoParticularKind() {
        assertThat(shown(Problem.Kind.OTHER, USER)).doesNotContain("payroll");
        assertThat(shown(Problem.Kind.OTHER, SUPER_USER)).isEqualTo(TEXT);
        assertThat(shown(Problem.Kind.GAP, USER)).isEqualTo(TEXT);
    }

    @Test
    void theSameAppliesToItsAlert() {
        assertThat(alerted("mirror/other", USER)).doesNotContain("payroll");
        assertThat(alerted("mirror/other", SUPER_USER)).contains(TEXT);
        assertThat(alerted("mirror/gap", USER)).contains(TEXT);
    }

    private static String shown(Problem.Kind kind, Access access) {
        MirrorStatus status =
                new MirrorStatus(
                        0,
                        List.of(
                                new MirrorStatus.Partition(
                                        -1, -1, -1, -1, 0, new Problem(kind, TEXT))));
        return MirrorViews.Copy.of(new MirroredTopic("orders", 1, status, 0, 0), 0, access)
                .problem();
    }

    private static String alerted(String id, Access access) {
        var alert = new Alert(id, "mirror_problem", Alert.WARNING, "orders", "A problem", TEXT, "");
        return ViewPermissions.filtered(Finding.of(alert), MetadataImage.EMPTY, access).toString();
    }
}
