package io.taffrail.standalone.embedded;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodePlatformTest {

    @Test
    void windowsIsRejectedWithTheAlternatives() {
        assertThatThrownBy(() -> NodePlatform.requireSupported("Windows 11"))
                .hasMessageContainingAll("WSL 2", "Testcontainers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Linux", "Mac OS X"})
    void otherSystemsAreAccepted(String name) {
        assertThatCode(() -> NodePlatform.requireSupported(name)).doesNotThrowAnyException();
    }
}
