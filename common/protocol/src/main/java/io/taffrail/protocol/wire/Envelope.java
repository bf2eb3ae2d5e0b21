package io.taffrail.protocol.wire;

import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DefaultPrincipalData;
import org.apache.kafka.common.message.EnvelopeRequestData;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * Wraps a forwarded request with the identity of its client (KIP-590). The request is a complete
 * frame in its original version, so old versions work too.
 */
public final class Envelope {

    /**
     * A Taffrail tagged field: the groups in the client's token, URL-encoded and comma-separated.
     */
    private static final int GROUPS_TAG = 10_000;

    private Envelope() {}

    public static EnvelopeRequestData wrap(
            Api api, short version, ApiMessage request, Requester requester) {
        var header =
                new RequestHeaderData()
                        .setRequestApiKey(api.key())
                        .setRequestApiVersion(version)
                        .setClientId(requester.clientId());
        var envelope = new EnvelopeRequestData();
        if (!requester.caller().groups().isEmpty()) {
            String groups =
                    requester.caller().groups().stream()
                            .map(group -> URLEncoder.encode(group, StandardCharsets.UTF_8))
                            .collect(Collectors.joining(","));
            envelope.unknownTaggedFields()
                    .add(new RawTaggedField(GROUPS_TAG, groups.getBytes(StandardCharsets.UTF_8)));
        }
        return envelope.setRequestData(
                        RequestUtils.serialize(
                                header, api.requestHeaderVersion(version), request, version))
                .setRequestPrincipal(principal(requester.caller().principal()))
                .setClientHostAddress(address(requester.caller().host()));
    }

    private static byte[] principal(Principal principal) {
        return MessageUtil.toVersionPrefixedBytes(
                DefaultPrincipalData.HIGHEST_SUPPORTED_VERSION,
                new DefaultPrincipalData().setType(principal.type()).setName(principal.name()));
    }

    private static byte[] address(String host) {
        try {
            return InetAddress.ofLiteral(host).getAddress();
        } catch (IllegalArgumentException unknown) {
            return new byte[0];
        }
    }

    /**
     * The client that sent the enclosed request.
     *
     * @throws RuntimeException if the principal is missing or malformed
     */
    public static Caller caller(EnvelopeRequestData envelope) {
        byte[] bytes = envelope.requestPrincipal();
        if (bytes == null) {
            throw new IllegalArgumentException("an envelope has no principal");
        }
        var in = new ByteBufferAccessor(ByteBuffer.wrap(bytes));
        var data = new DefaultPrincipalData(in, in.readShort());
        return new Caller(
                new Principal(data.type(), data.name()),
                host(envelope.clientHostAddress()),
                envelope.unknownTaggedFields().stream()
                        .filter(field -> field.tag() == GROUPS_TAG)
                        .flatMap(field ->
                                Stream.of(
                                        new String(field.data(), StandardCharsets.UTF_8)
                                                .split(",")))
                        .map(group -> URLDecoder.decode(group, StandardCharsets.UTF_8))
                        .collect(Collectors.toSet()));
    }

    private static String host(byte[] address) {
        try {
            return address.length == 0 ? "" : InetAddress.getByAddress(address).getHostAddress();
        } catch (UnknownHostException e) {
            return "";
        }
    }

    public static EnvelopeResponseData wrap(
            Api api, short version, int correlationId, ApiMessage response) {
        var header = new ResponseHeaderData().setCorrelationId(correlationId);
        return new EnvelopeResponseData()
                .setResponseData(
                        RequestUtils.serialize(
                                header, api.responseHeaderVersion(version), response, version));
    }

    /**
     * The enclosed response.
     *
     * @throws RuntimeException with the envelope's error, if there is no response
     */
    public static ApiMessage unwrap(EnvelopeResponseData envelope, Api api, short version) {
        Errors error = Errors.forCode(envelope.errorCode());
        if (error != Errors.NONE) {
            throw error.exception();
        }
        var in = new ByteBufferAccessor(envelope.responseData());
        new ResponseHeaderData(in, api.responseHeaderVersion(version));
        return api.responses().read(in, version);
    }
}
