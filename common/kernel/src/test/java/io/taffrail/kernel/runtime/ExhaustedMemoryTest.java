package io.taffrail.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExhaustedMemoryTest {

    private static final long HEAP_BYTES = 256L << 20;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    HEAP    | Java heap space
                    HEAP    | GC overhead limit exceeded
                    DIRECT  | Cannot reserve 900000 bytes of direct buffer memory (allocated: 536870000, limit: 536870912)
                    DIRECT  | failed to allocate 4194304 byte(s) of direct memory (used: 536870912, max: 536870912)
                    THREADS | unable to create native thread: possibly out of memory or process/resource limits reached
                    OTHER   | Metaspace
                    """)
    void theMessageIdentifiesTheKindOfMemory(ExhaustedMemory memory, String message) {
        assertThat(ExhaustedMemory.of(new OutOfMemoryError(message))).isEqualTo(memory);
    }

    @Test
    void aWrappedErrorIsFoundAndNothingElseMatches() {
        var error = new OutOfMemoryError("Java heap space");
        assertThat(ExhaustedMemory.errorIn(new IllegalStateException("failed", error)))
                .isSameAs(error);
        assertThat(ExhaustedMemory.errorIn(new IllegalStateException("a bug"))).isNull();
        assertThat(ExhaustedMemory.errorIn(new InternalError("a page cannot be read"))).isNull();
        assertThat(ExhaustedMemory.errorIn(new StackOverflowError())).isNull();
        assertThat(ExhaustedMemory.errorIn(null)).isNull();
    }

    @Test
    void theDescriptionHasTheLimitAndHowToRaiseIt() {
        List<String> options =
                List.of("-XX:MaxDirectMemorySize=1g", "-XX:MaxDirectMemorySize=512m");
        assertThat(ExhaustedMemory.HEAP.describe(HEAP_BYTES, options))
                .contains("256 MB", "TAFFRAIL_HEAP");
        assertThat(ExhaustedMemory.DIRECT.describe(HEAP_BYTES, options))
                .contains("512m", "TAFFRAIL_DIRECT_MEMORY");
        assertThat(ExhaustedMemory.DIRECT.describe(HEAP_BYTES, List.of())).contains("256 MB");
    }
}
