package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.ControllerCommand.ChangeLosses;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.LossReport;
import io.taffrail.kernel.metadata.MetadataImage;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How reports grow, end and stay within their limits. */
class LossRulesTest {
    private final Given given = Given.brokers(1).topic("t", Collections.nCopies(120, List.of(1)));

    private Loss.Key key(String group) {
        return new Loss.Key(given.image.topic("t").id(), group, Loss.Kind.UNCOMMITTED);
    }

    private Loss loss(String group, int partition, long start, long end) {
        return new Loss(key(group), end, Loss.Range.whole(partition, start, end));
    }

    private CommandReply add(Loss... losses) {
        return given.when(new ChangeLosses(List.of(losses), List.of()));
    }

    private void dismiss(String group) {
        given.when(new ChangeLosses(List.of(), List.of(key(group))));
    }

    private LossReport report() {
        return given.image.losses().get(key("g"));
    }

    @Test
    void repeatedAndOverlappingLossesCountOnce() {
        add(loss("g", 0, 10, 100));
        add(loss("g", 0, 200, 210), loss("g", 0, 10, 100), loss("g", 0, 50, 120));
        assertThat(report().lost()).containsExactly(new Loss.Range(0, 10, 210, 120));
    }

    @Test
    void onlyNewOffsetsReopenADismissedReport() {
        add(loss("g", 0, 10, 100));
        dismiss("g");
        add(loss("g", 0, 10, 100));
        assertThat(report().isOpen()).isFalse();
        add(loss("g", 0, 10, 130));
        assertThat(report().lost()).containsExactly(Loss.Range.whole(0, 100, 130));
    }

    @Test
    void theSameHoldsForPartitionsThatAreNotListed() {
        Loss[] all =
                IntStream.range(0, 120)
                        .mapToObj(each -> loss("g", each, 0, 5))
                        .toArray(Loss[]::new);
        add(all);
        assertThat(report().isPartial()).isTrue();
        dismiss("g");
        add(all);
        assertThat(report().isOpen()).isFalse();
        add(loss("g", 119, 5, 8));
        assertThat(report().lost()).containsExactly(Loss.Range.whole(119, 5, 8));
    }

    @Test
    void atTheLimitOnlyADismissedReportIsReplaced() {
        add(
                IntStream.range(0, LossReport.REPORTS_MAX)
                        .mapToObj(each -> loss("g" + each, 0, 0, 5))
                        .toArray(Loss[]::new));
        add(loss("g", 0, 0, 5));
        assertThat(report()).isNull();
        dismiss("g7");
        add(loss("g", 0, 0, 5));
        assertThat(given.image.losses())
                .hasSize(LossReport.REPORTS_MAX)
                .containsKey(key("g"))
                .doesNotContainKey(key("g7"));
    }

    @Test
    void aSnapshotHasTheReportsButNoneAtTheEarlierLevel() {
        add(loss("g", 0, 10, 100));
        assertThat(reopened().losses()).containsExactly(Map.entry(key("g"), report()));
        given.when(new UpdateFeature(FeatureRules.RULES, (short) 10, true));
        assertThat(add(loss("g", 0, 10, 100))).isInstanceOf(CommandReply.Rejected.class);
        assertThat(reopened().losses()).isEmpty();
    }

    private MetadataImage reopened() {
        return ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image)));
    }
}
