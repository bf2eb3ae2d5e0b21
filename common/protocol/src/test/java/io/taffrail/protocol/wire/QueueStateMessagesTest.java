package io.taffrail.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.fault.ErrorCode;
import java.util.UUID;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

class QueueStateMessagesTest {

    @Test
    void aChangeAndItsErrorRoundTrip() {
        var change =
                new QueueStateChange(
                        new QueueKey("g", new UUID(1, 2), 3), true, 4, 5, 7, new byte[] {6});
        var request = new QueueStateRequest();
        request.read(
                MessageUtil.toByteBufferAccessor(new QueueStateRequest(change), (short) 0),
                (short) 0);
        assertThat(request.change()).usingRecursiveComparison().isEqualTo(change);

        var result = QueueStateResult.failed(ErrorCode.FENCED_LEADER_EPOCH, "fenced");
        var response = new QueueStateResponse();
        response.read(
                MessageUtil.toByteBufferAccessor(new QueueStateResponse(result), (short) 0),
                (short) 0);
        assertThat(response.result().error()).isEqualTo(result.error());
    }
}
