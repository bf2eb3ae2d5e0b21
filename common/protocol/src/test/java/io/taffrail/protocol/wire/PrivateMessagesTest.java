package io.taffrail.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Nodes of different releases exchange these messages, so reordering a record's components must
 * fail here.
 */
class PrivateMessagesTest {

    @ParameterizedTest(name = "{0} {2}")
    @CsvFileSource(resources = "/private-messages.txt", delimiter = '|')
    void recordedBytesKeepTheirMeaning(String name, short key, String hex, String fields)
            throws Exception {
        var bytes = ByteBuffer.wrap(HexFormat.of().parseHex(hex == null ? "" : hex));
        Api api = ApiCatalog.get(key);

        ApiMessage message =
                (name.endsWith("Request") ? api.requests() : api.responses())
                        .read(new ByteBufferAccessor(bytes.duplicate()), (short) 0);

        assertThat(describe(message)).isEqualTo(fields);
        assertThat(message.apiKey()).isEqualTo(key);
        assertThat(MessageUtil.toByteBufferAccessor(message, (short) 0).buffer()).isEqualTo(bytes);
    }

    private static String describe(Object value) throws ReflectiveOperationException {
        var parts =
                value instanceof List
                        ? new StringJoiner(",", "[", "]")
                        : new StringJoiner(",", "(", ")");
        if (value instanceof List<?> list) {
            for (Object element : list) {
                parts.add(describe(element));
            }
        } else if (value instanceof Record) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                parts.add(
                        component.getName()
                                + "="
                                + describe(component.getAccessor().invoke(value)));
            }
        } else {
            return value instanceof byte[] bytes
                    ? HexFormat.of().formatHex(bytes)
                    : String.valueOf(value);
        }
        return parts.toString();
    }
}
