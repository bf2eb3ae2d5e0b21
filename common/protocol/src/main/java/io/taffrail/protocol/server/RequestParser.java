package io.taffrail.protocol.server;

import io.netty.buffer.ByteBuf;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.BoundedAccessor;
import io.taffrail.protocol.wire.KeyCollisions;
import io.taffrail.protocol.wire.MalformedFrame;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Parses a frame into a request and finds its handler. A frame that cannot be parsed is rejected as
 * malformed.
 */
final class RequestParser {

    static final int HEADER_BYTES_MIN = 2 + 2 + 4;

    /** A partition of a waiting fetch takes this much; other elements take less. */
    private static final int ELEMENT_BYTES = 512;

    private static final int FIRST_VERSION_WITH_BATCHES = 3;

    /** For the requests of other nodes. */
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final ApiRouter router;
    private final int controlRequestBytesMax;

    /**
     * @param version the version of the response, which for ApiVersions may be lower than the
     *     requested one
     * @param heapBytes an estimate of the heap that the request and its response use
     */
    record Parsed(
            Api api,
            short version,
            int correlationId,
            @Nullable String clientId,
            ApiMessage request,
            ApiHandler handler,
            long heapBytes) {

        Parsed withHandler(ApiHandler other) {
            return new Parsed(api, version, correlationId, clientId, request, other, heapBytes);
        }
    }

    RequestParser(ApiRouter router, int controlRequestBytesMax) {
        this.router = router;
        this.controlRequestBytesMax = controlRequestBytesMax;
    }

    /** Whether requests of that API carry records, which stay in their frame. */
    static boolean hasRecords(short key) {
        return key == ApiKeys.PRODUCE.id
                || key == ApiCatalog.APPEND_IF
                || key == ApiCatalog.KEYED_WRITE;
    }

    Parsed parse(ByteBuf frame) {
        return parse(frame, UNLIMITED);
    }

    /**
     * @param heapBytesMax a request whose elements would take more is rejected while it is read
     */
    Parsed parse(ByteBuf frame, long heapBytesMax) {
        ByteBuffer bytes = frame.nioBuffer();
        short key = bytes.getShort(bytes.position());
        short version = bytes.getShort(bytes.position() + 2);
        ApiHandler handler = router.find(key);
        Api api = ApiCatalog.find(key);
        if (handler == null || api == null) {
            throw new MalformedFrame("unsupported API key " + key);
        }
        boolean hasRecords = hasRecords(key);
        boolean tooLarge = !hasRecords && bytes.remaining() > controlRequestBytesMax;
        if (tooLarge) {
            throw new MalformedFrame(
                    api.name()
                            + " request of "
                            + bytes.remaining()
                            + " bytes exceeds the limit of "
                            + controlRequestBytesMax
                            + ", the smaller of 100 MiB and an eighth of the heap: send less data at once, or increase"
                            + " TAFFRAIL_HEAP");
        }
        if (!handler.range().includes(version)) {
            if (key == ApiKeys.API_VERSIONS.id) {
                return unknownApiVersions(api, handler, bytes);
            }
            throw new MalformedFrame(
                    api.name()
                            + " v"
                            + version
                            + " is outside the supported range v"
                            + handler.range().min()
                            + " to v"
                            + handler.range().max());
        }
        try {
            int elementsMax = (int) Math.min(Integer.MAX_VALUE, heapBytesMax / ELEMENT_BYTES);
            var accessor = new BoundedAccessor(bytes, elementsMax);
            var header = new RequestHeaderData(accessor, api.requestHeaderVersion(version));
            if (heapBytesMax != UNLIMITED && ApiKeys.hasId(key)) {
                int bodyAt = bytes.position();
                accessor.beforeManyElements(() ->
                        KeyCollisions.check(
                                ApiKeys.forId(key),
                                version,
                                bytes.duplicate().position(bodyAt),
                                elementsMax));
            }
            ApiMessage request = handler.read(api, accessor, version);
            // Message sets of old clients are converted on the heap.
            boolean isCopied =
                    !hasRecords
                            || key == ApiKeys.PRODUCE.id && version < FIRST_VERSION_WITH_BATCHES;
            long heapBytes =
                    accessor.elements() * ELEMENT_BYTES
                            + (isCopied ? 2L * frame.readableBytes() : 0);
            return new Parsed(
                    api,
                    version,
                    header.correlationId(),
                    header.clientId(),
                    request,
                    handler,
                    heapBytes);
        } catch (RuntimeException e) {
            throw new MalformedFrame(
                    "cannot parse " + api.name() + " v" + version + ": " + e.getMessage());
        }
    }

    /**
     * Handles an ApiVersions request in a newer version than this node supports. The response is in
     * version 0, which every client can read (KIP-511), and contains UNSUPPORTED_VERSION and the
     * supported versions.
     */
    private static Parsed unknownApiVersions(Api api, ApiHandler handler, ByteBuffer bytes) {
        int correlationId = bytes.getInt(bytes.position() + 4);
        var request = new ApiVersionsRequestData().setClientSoftwareName("");
        return new Parsed(
                api, (short) 0, correlationId, null, new UnknownVersion(request), handler, 0);
    }

    /** Marks an ApiVersions request whose version is unknown. */
    static final class UnknownVersion extends ApiVersionsRequestData {
        UnknownVersion(ApiVersionsRequestData request) {
            setClientSoftwareName(request.clientSoftwareName());
        }
    }
}
