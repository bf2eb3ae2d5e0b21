package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.ChangeErasures;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.ErasureReport;
import io.taffrail.kernel.metadata.ErasureReport.Stage;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ErasureRulesTest {

    private final Given given = Given.brokers(3).topic("t", List.of(List.of(1, 2)));
    private final UUID topicId = given.image.topic("t").id();

    private static KeyDigests keys(int count) {
        return KeyDigests.of(
                IntStream.range(0, count)
                        .mapToObj(i -> ByteBuffer.allocate(4).putInt(i).array())
                        .toList());
    }

    private CommandReply start(int id, UUID topic, KeyDigests keys) {
        var erased = new ErasedTopic(topic, "t", keys, List.of(new ErasedTopic.End(5, 0)));
        var request = new ErasureRequest(new UUID(0, id), "User:a", 1, List.of(erased));
        return given.when(new ChangeErasures(List.of(request), List.of()));
    }

    private Erasure erasure(int id) {
        return given.image.erasures().find(new UUID(0, id));
    }

    private ErasureProgress report(int id, int broker, Stage stage) {
        var report = new ErasureReport(erasure(id).sequence(), broker, stage, 0, "");
        given.when(new ChangeErasures(List.of(), List.of(report)));
        return erasure(id).progress();
    }

    private void complete(int id) {
        IntStream.rangeClosed(1, 3).forEach(broker -> report(id, broker, Stage.DONE));
    }

    @Test
    void aFencedBrokerDelaysTheCompletionButNotTheHiding() {
        start(1, topicId, keys(1));
        report(1, 1, Stage.DONE);
        assertThat(report(1, 2, Stage.CLEARING).isHidden()).isFalse();

        given.when(new FenceNode(3, given.epoch(3)));

        assertThat(report(1, 2, Stage.DONE).pending())
                .extracting(ErasureReport::brokerId)
                .containsExactly(3);
        assertThat(given.image.erasures().hiddenSequence(topicId)).isEqualTo(erasure(1).sequence());
        assertThat(report(1, 1, Stage.ERASING).isComplete()).isFalse();
        given.when(new UnregisterNode(3));
        given.when(new ChangeErasures(List.of(), List.of()));
        assertThat(erasure(1).progress().isComplete()).isTrue();
    }

    @Test
    void aRetryStartsNothing() {
        start(1, topicId, keys(1));
        start(1, topicId, keys(1));
        start(2, topicId, keys(1));

        assertThat(given.image.erasures().all()).containsExactly(erasure(1), erasure(2));
    }

    @Test
    void aDeletedTopicIsRejected() {
        assertThat(start(1, new UUID(9, 9), keys(1)))
                .isEqualTo(
                        Rejected.because(
                                ErrorCode.UNKNOWN_TOPIC_ID,
                                "topic t has been deleted: repeat the erasure"));
    }

    @Test
    void theKeysAreForgottenAWeekAfterCompletion() {
        start(1, topicId, keys(1));
        start(2, topicId, keys(1));
        complete(1);
        Erasure done = erasure(1);
        MetadataImage image = given.image;
        long expiryMs = done.progress().completedMs() + Erasure.KEPT_MS;
        var review = new ChangeErasures(List.of(), List.of());
        assertThat(ErasureRules.change(image, review, image.appliedIndex(), expiryMs - 1).events())
                .isEmpty();

        for (MetadataEvent event :
                ErasureRules.change(image, review, image.appliedIndex(), expiryMs).events()) {
            image = image.evolve(event, image.appliedIndex());
        }

        MetadataImage restarted = ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(image)));
        assertThat(restarted.erasures().all()).containsExactly(erasure(2));
        assertThat(restarted.erasures().forgottenSequence(topicId)).isEqualTo(done.sequence());
        assertThat(restarted.erasures().hiddenSequence(topicId)).isEqualTo(done.sequence());
    }

    @Test
    void onlyCompletedErasuresMakeRoom() {
        KeyDigests most = keys(ErasureRequest.ENTRIES_MAX - 1);
        assertThat(start(9, topicId, keys(ErasureRequest.ENTRIES_MAX)))
                .isInstanceOf(Rejected.class);
        IntStream.rangeClosed(1, 5).forEach(id -> start(id, topicId, most));
        assertThat(start(6, topicId, keys(1))).isInstanceOf(Rejected.class);

        complete(2);
        start(6, topicId, keys(1));

        assertThat(given.image.erasures().all())
                .extracting(each -> each.request().id().getLeastSignificantBits())
                .containsExactly(1L, 3L, 4L, 5L, 6L);
    }

    @Test
    void tieringWaitsForTheCompletion() {
        start(1, topicId, keys(1));
        assertThat(ErasureRules.tieringRejection(given.image, "t")).isPresent();

        complete(1);

        assertThat(ErasureRules.tieringRejection(given.image, "t")).isEmpty();
    }
}
