package io.taffrail.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.fault.Rejection;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RejectionTest {

    @Test
    void whatIsRetriableAgreesWithKafkasClientExceptForDamage() {
        assertThat(
                        Stream.of(Rejection.values())
                                .filter(reason ->
                                        reason.isRetriable()
                                                != Errors.valueOf(reason.name()).exception()
                                                        instanceof RetriableException))
                .containsExactly(Rejection.CORRUPT_MESSAGE);
    }
}
