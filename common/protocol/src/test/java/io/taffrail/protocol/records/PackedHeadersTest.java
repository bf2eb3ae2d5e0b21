package io.taffrail.protocol.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PackedHeadersTest {

    @Test
    void headersAreReturnedAsTheyWereAdded() {
        var random = new Random(1);
        List<RecordHeader> expected = new ArrayList<>();
        var packed = new PackedHeaders();
        for (int i = 0; i < 200; i++) {
            byte[] value = new byte[random.nextInt(3) * random.nextInt(50)];
            random.nextBytes(value);
            expected.add(new RecordHeader("é".repeat(i % 3), i % 4 == 0 ? null : value));
            packed.add(expected.getLast());
        }

        assertThat(packed)
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactlyElementsOf(expected);
    }
}
