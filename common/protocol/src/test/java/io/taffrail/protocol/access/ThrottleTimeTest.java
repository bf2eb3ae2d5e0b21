package io.taffrail.protocol.access;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ThrottleTimeTest {

    @ParameterizedTest
    @EnumSource
    void aResponseWithAThrottleTimeCanBeWrittenInEveryVersion(ApiKeys api) {
        for (short version : api.allVersions()) {
            ApiMessage response = api.messageType.newResponse();

            ThrottleTime.set(response, 50);

            assertThatCode(() -> MessageUtil.toByteBufferAccessor(response, version))
                    .as("%s v%d", api, version)
                    .doesNotThrowAnyException();
        }
    }
}
