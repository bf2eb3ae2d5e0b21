package io.taffrail.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.records.KeyHash;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

/** The keyed writes that gateways forward to each other survive serialization. */
class KeyedWriteTest {

    private static <T extends ApiMessage> T arrived(T sent, T empty) {
        empty.read(MessageUtil.toByteBufferAccessor(sent, (short) 0), (short) 0);
        return empty;
    }

    @Test
    void aWriteArrivesWithItsKeyAndItsContent() {
        var sent = new KeyedWrite(3, new KeyHash(-1, 7), new KeyHash(8, -9), new byte[] {1, 2});

        KeyedWrite arrived = arrived(new KeyedWriteRequest(sent), new KeyedWriteRequest()).write();

        assertThat(arrived).usingRecursiveComparison().isEqualTo(sent);
    }

    @Test
    void anOutcomeAndARejectionArrive() {
        var outcome = new KeyedOutcome(true, new byte[] {5});

        KeyedWriteResponse given =
                arrived(KeyedWriteResponse.of(outcome), new KeyedWriteResponse());
        KeyedWriteResponse rejected =
                arrived(KeyedWriteResponse.error((short) 16, "not here"), new KeyedWriteResponse());

        assertThat(given.errorCode()).isZero();
        assertThat(given.outcome()).usingRecursiveComparison().isEqualTo(outcome);
        assertThat(rejected.errorCode()).isEqualTo((short) 16);
        assertThat(rejected.message()).isEqualTo("not here");
    }
}
