package io.taffrail.gateway.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import org.junit.jupiter.api.Test;

/** A client that begins an upload and falls silent. */
class ArrivingBodyTest {

    private static final byte[] PART = new byte[100_000];

    private final RequestMemory memory = new RequestMemory(10 << 20);
    private final HeldBytes held = memory.hold();
    private final ArrivingBody body = new ArrivingBody(held);

    @Test
    void itsMemoryGoesToThoseWhoWait() {
        body.append(PART, PART.length);
        beSilent(true);
        assertThat(memory.takenBytes()).isZero();
        body.end();
        assertThatThrownBy(body::requireMemory)
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("sent nothing for 15 s");
    }

    @Test
    void itMayTakeItsTimeWhileNobodyWaits() {
        body.append(PART, PART.length);
        beSilent(false);
        body.append(PART, PART.length);
        body.tick(true);
        assertThat(held.size()).isEqualTo(2L * PART.length);
    }

    private void beSilent(boolean isWanted) {
        for (int i = 0; i <= ArrivingBody.SILENT_TICKS_MAX; i++) {
            body.tick(isWanted);
        }
    }
}
