package io.taffrail.gateway.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import org.junit.jupiter.api.Test;

/** A client that starts an upload and then stalls. */
class ArrivingBodyTest {

    private static final byte[] PART = new byte[100_000];

    private final RequestMemory memory = new RequestMemory(10 << 20);
    private final HeldBytes held = memory.hold();
    private final ArrivingBody body = new ArrivingBody(memory, held, 1 << 20, () -> 0);

    @Test
    void memoryIsTakenAsTheBytesArrive() throws Exception {
        body.append(PART, 0, PART.length);

        assertThat(memory.takenBytes()).isBetween(100_000L, 150_000L);
    }

    @Test
    void onlySlowBodiesThatCannotGrowTakeTheShareOfSlowUploads() throws Exception {
        var slow = new ArrivingBody(memory, memory.hold(), 1 << 20, () -> 1_000);
        for (int i = 0; i < 10; i++) {
            body.append(PART, 0, PART.length);
        }
        assertThat(memory.slow().takenBytes()).isZero();

        for (int i = 0; i < 10; i++) {
            slow.append(PART, 0, PART.length);
        }
        assertThat(memory.slow().takenBytes()).isEqualTo(1 << 20);
        slow.end();
        assertThat(memory.slow().takenBytes()).isZero();
    }

    @Test
    void itsMemoryIsReclaimedForWaitingRequests() throws Exception {
        body.append(PART, 0, PART.length);
        beSilent(true);
        assertThat(memory.takenBytes()).isZero();
        body.end();
        assertThatThrownBy(body::requireMemory)
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("sent nothing for 15 s");
    }

    @Test
    void itKeepsItsMemoryWhileNoRequestWaits() throws Exception {
        body.append(PART, 0, PART.length);
        beSilent(false);
        body.append(PART, 0, PART.length);
        body.tick(true);
        assertThat(held.size()).isEqualTo(2L * PART.length);
    }

    private void beSilent(boolean isWanted) {
        for (int i = 0; i <= ArrivingBody.IDLE_TICKS_MAX; i++) {
            body.tick(isWanted);
        }
    }
}
