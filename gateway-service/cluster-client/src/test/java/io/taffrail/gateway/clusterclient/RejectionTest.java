package io.taffrail.gateway.clusterclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.fault.ErrorCode;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RejectionTest {

    @Test
    void retriableErrorsMatchKafkasClientExceptForCorruption() {
        assertThat(
                        Stream.of(ErrorCode.values())
                                .filter(reason ->
                                        reason.isRetriable()
                                                != Errors.valueOf(reason.name()).exception()
                                                        instanceof RetriableException))
                .containsExactly(ErrorCode.CORRUPT_MESSAGE);
    }
}
