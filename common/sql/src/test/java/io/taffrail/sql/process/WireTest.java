package io.taffrail.sql.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages from a process that may be faulty. */
class WireTest {

    private static final byte[] NAMES = written(new ToEngine.Names(List.of("orders", "ü")));

    @Test
    void aMessageRoundTrips() throws IOException {
        assertThat(read(NAMES)).isEqualTo(new ToEngine.Names(List.of("orders", "ü")));
    }

    @Test
    void aTruncatedMessageEndsTheStream() {
        for (int bytes = 0; bytes < NAMES.length; bytes++) {
            byte[] part = Arrays.copyOf(NAMES, bytes);
            assertThatThrownBy(() -> read(part)).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void noLengthAllocatesMoreThanTheMessageLimit() {
        byte[] tooLong = NAMES.clone();
        // The length of the first name.
        tooLong[5] = 0x7f;
        assertThatThrownBy(() -> read(tooLong)).hasMessageContaining("remain of the limit");
        assertThatThrownBy(() -> read(new byte[] {'S', -1, -1, -1, -2}))
                .hasMessageContaining("remain of the limit");
        assertThatThrownBy(() -> read(new byte[] {'S', -1, -1, -1, -1}))
                .hasMessageContaining("is missing a part");
        assertThatThrownBy(() -> read(new byte[] {'?'}))
                .hasMessageContaining("unknown message type 63");
    }

    @Test
    void aClassIsFoundInItsJarOrDirectory() {
        assertThat(EngineJvm.location("jar:file:/a%20b/c.jar!/x/Y.class", "x/Y.class"))
                .isEqualTo(Path.of("/a b/c.jar"));
        assertThat(EngineJvm.location("file:/classes/x/Y.class", "x/Y.class"))
                .isEqualTo(Path.of("/classes"));
    }

    @Test
    void aMissingJavaExecutableIsNamed() {
        assertThatThrownBy(() -> EngineJvm.java(Path.of("/no/jre")))
                .hasMessage("/no/jre/bin/java is missing");
    }

    private static byte[] written(ToEngine message) {
        var bytes = new ByteArrayOutputStream();
        try {
            message.write(new WireWriter(bytes));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return bytes.toByteArray();
    }

    private static ToEngine read(byte[] bytes) throws IOException {
        return ToEngine.read(new WireReader(new ByteArrayInputStream(bytes), 1_000));
    }
}
