package io.taffrail.gateway.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.coordinator.Rehearsal;
import io.taffrail.gateway.coordinator.Rehearsal.Asked;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A group whose members say more than the log takes in one entry. */
class LargeGroupTest {

    private final Rehearsal<ClassicRequest<?>, GroupEntry> stage =
            new Rehearsal<>(
                    () -> new ClassicMachine(() -> Transcript.settings(0, Integer.MAX_VALUE)));

    @Test
    void itsSyncFailsAndNothingIsWritten() {
        JoinAnswer.Joined member = join("");
        int writtenBefore = stage.log().size();
        stage.takeNone(entry -> entry instanceof ClassicGroupWritten);

        assertThat(sync(member).refusal()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);

        assertThat(stage.log()).hasSize(writtenBefore);
    }

    @Test
    void itGoesOnOnceItsMembersSayLess() {
        JoinAnswer.Joined member = join("");
        stage.takeNone(entry -> true);
        sync(member);
        stage.takeNone(entry -> false);

        JoinAnswer.Joined again = join(member.memberId());

        assertThat(again.generation()).isGreaterThan(member.generation());
        assertThat(sync(again).value().protocolName()).isEqualTo("range");
    }

    private JoinAnswer.Joined join(String memberId) {
        Asked<JoinAnswer> joining =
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
        return (JoinAnswer.Joined) joining.value();
    }

    private Asked<SyncAnswer> sync(JoinAnswer.Joined member) {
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
