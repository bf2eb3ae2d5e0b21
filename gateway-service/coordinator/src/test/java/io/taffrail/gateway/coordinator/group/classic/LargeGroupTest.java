package io.taffrail.gateway.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.coordinator.Rehearsal;
import io.taffrail.gateway.coordinator.Rehearsal.Requested;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A group whose members' metadata exceeds the size limit of one log entry. */
class LargeGroupTest {

    private final Rehearsal<ClassicRequest<?>, GroupEntry> stage =
            new Rehearsal<>(
                    () -> new ClassicMachine(() -> Transcript.settings(0, Integer.MAX_VALUE)));

    @Test
    void itsSyncFailsAndNothingIsWritten() {
        JoinResult.Joined member = join("");
        int writtenBefore = stage.log().size();
        stage.takeNone(entry -> entry instanceof ClassicGroupWritten);

        assertThat(sync(member).rejection()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);

        assertThat(stage.log()).hasSize(writtenBefore);
    }

    @Test
    void itRecoversOnceItsMetadataIsSmaller() {
        JoinResult.Joined member = join("");
        stage.takeNone(entry -> true);
        sync(member);
        stage.takeNone(entry -> false);

        JoinResult.Joined again = join(member.memberId());

        assertThat(again.generation()).isGreaterThan(member.generation());
        assertThat(sync(again).value().protocolName()).isEqualTo("range");
    }

    private JoinResult.Joined join(String memberId) {
        Requested<JoinResult> joining =
                stage.ask(
                        new ClassicRequest.Join(
                                "orders",
                                memberId,
                                null,
                                "a",
                                "/127.0.0.1",
                                10_000,
                                20_000,
                                "consumer",
                                List.of(new OfferedProtocol("range", OpaqueBytes.EMPTY)),
                                false,
                                false));
        stage.advance(1);
        return (JoinResult.Joined) joining.value();
    }

    private Requested<SyncResult> sync(JoinResult.Joined member) {
        return stage.ask(
                new ClassicRequest.Sync(
                        "orders",
                        member.memberId(),
                        null,
                        member.generation(),
                        "consumer",
                        "range",
                        Map.of(member.memberId(), OpaqueBytes.EMPTY)));
    }
}
