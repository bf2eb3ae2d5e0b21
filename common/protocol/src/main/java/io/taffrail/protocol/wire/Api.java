package io.taffrail.protocol.wire;

import java.util.function.IntUnaryOperator;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;

/**
 * One API of the protocol: the factories of its messages and the header version for each of its
 * versions.
 *
 * @param key the API key in the request header
 * @param requestHeader request version to header version (1, or 2 when flexible)
 * @param responseHeader request version to response header version (0, or 1 when flexible)
 */
public record Api(
        short key,
        String name,
        Parser requests,
        Parser responses,
        IntUnaryOperator requestHeader,
        IntUnaryOperator responseHeader) {

    /** Reads the body of a request or a response. */
    @FunctionalInterface
    public interface Parser {

        /**
         * @throws RuntimeException if the bytes are not a valid message of that version
         */
        ApiMessage read(Readable in, short version);
    }

    public short requestHeaderVersion(short version) {
        return (short) requestHeader.applyAsInt(version);
    }

    public short responseHeaderVersion(short version) {
        return (short) responseHeader.applyAsInt(version);
    }
}
