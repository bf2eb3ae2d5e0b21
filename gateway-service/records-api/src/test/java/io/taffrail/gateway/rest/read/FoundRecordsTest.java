package io.taffrail.gateway.rest.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.ResumeToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FoundRecordsTest {
    @Test
    void aStalledWriteFreesItsRequestMemoryAndLosesNothing() throws IOException {
        var memory = new RequestMemory(64 << 20);
        var spool = new Spool(IndexSpace.onHeap(8 << 20));
        var found =
                new FoundRecords(
                        new ResumeToken(Map.of()),
                        Encoding.auto(Framing.LINE),
                        KnownSchemas.NONE,
                        memory.hold());
        var received = new ByteArrayOutputStream();
        var stalling =
                new OutputStream() {
                    @Override
                    public void write(int value) throws IOException {
                        received.write(value);
                        if (received.size() % 50_000 == 0) {
                            found.moveTo(spool);
                            assertThat(memory.takenBytes()).isZero();
                        }
                    }
                };
        for (int round = 0; round < 2; round++) {
            byte[] sent = new byte[300_000];
            new Random(round).nextBytes(sent);
            received.reset();
            found.raw().raw(sent);
            found.writeTo(stalling, 0);
            assertThat(received.toByteArray()).isEqualTo(sent);
            assertThat(spool.size()).isZero();
        }
    }
}
