package io.taffrail.gateway.tomcat;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The buffers of a connection, used as Tomcat uses its own. */
class ReleasableBuffersTest {

    private final ReleasableBuffers buffers = new ReleasableBuffers(16, 16);

    @BeforeEach
    void receive() {
        buffers.configureReadBufferForWrite();
        buffers.getReadBuffer().put(bytes("hello"));
        buffers.configureReadBufferForRead();
    }

    @Test
    void inputIsReadInPartsWhileMoreArrives() {
        assertThat(read(2)).isEqualTo("he");
        buffers.configureReadBufferForWrite();
        buffers.getReadBuffer().put(bytes("!"));
        buffers.configureReadBufferForRead();
        assertThat(read(4)).isEqualTo("llo!");
        assertThat(buffers.isReadBufferEmpty()).isTrue();
    }

    @Test
    void aNonEmptyBufferIsNotReleased() {
        assertThat(read(2)).isEqualTo("he");
        buffers.releaseInput();
        assertThat(read(3)).isEqualTo("llo");
    }

    @Test
    void aReleasedBufferIsReallocatedForTheNextBytes() {
        ByteBuffer before = buffers.getReadBuffer();
        assertThat(read(5)).isEqualTo("hello");
        buffers.releaseInput();
        assertThat(buffers.isReadBufferEmpty()).isTrue();
        receive();
        assertThat(buffers.getReadBuffer()).isNotSameAs(before);
        assertThat(read(5)).isEqualTo("hello");
    }

    @Test
    void bytesThatArePutBackComeFirst() {
        assertThat(read(2)).isEqualTo("he");
        buffers.unReadReadBuffer(bytes("0123456789abcdef"));
        buffers.configureReadBufferForRead();
        assertThat(read(19)).isEqualTo("0123456789abcdefllo");
    }

    @Test
    void outputIsSentInOrder() {
        buffers.configureWriteBufferForWrite();
        buffers.getWriteBuffer().put(bytes("abc"));
        buffers.releaseOutput();
        assertThat(buffers.isWriteBufferEmpty()).isFalse();
        buffers.configureWriteBufferForRead();
        assertThat(StandardCharsets.US_ASCII.decode(buffers.getWriteBuffer()).toString())
                .isEqualTo("abc");
        buffers.releaseOutput();
        assertThat(buffers.isWriteBufferWritable()).isTrue();
    }

    private String read(int count) {
        byte[] bytes = new byte[count];
        buffers.getReadBuffer().get(bytes);
        return new String(bytes, StandardCharsets.US_ASCII);
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }
}
