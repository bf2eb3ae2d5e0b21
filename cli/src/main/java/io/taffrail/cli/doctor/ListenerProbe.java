package io.taffrail.cli.doctor;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Detects what listens at an address. Each request has its own connection, so that the result
 * identifies the request at which a broker hangs or closes the connection.
 */
final class ListenerProbe {

    private static final int RESPONSE_BYTES_MAX = 64 << 20;
    private static final int CORRELATION = 1;

    private final Address address;
    private final Map<Short, Short> versions = new HashMap<>();

    ListenerProbe(Address address) {
        this.address = address;
    }

    enum DetectedProtocol {
        KAFKA,
        HTTP,
        TLS,
        SOMETHING_ELSE
    }

    /** Detects the protocol, and records the API versions for {@link #send}. */
    DetectedProtocol detectProtocol() throws IOException {
        try {
            var hello = new ApiVersionsRequest.Builder().build((short) 0);
            ApiVersionsResponse response = (ApiVersionsResponse) exchange(hello);
            for (ApiVersion each : response.data().apiKeys()) {
                versions.put(each.apiKey(), each.maxVersion());
            }
            return DetectedProtocol.KAFKA;
        } catch (IOException | RuntimeException notKafka) {
            if (isHttp()) {
                return DetectedProtocol.HTTP;
            }
            return isTls() ? DetectedProtocol.TLS : DetectedProtocol.SOMETHING_ELSE;
        }
    }

    boolean supports(ApiKeys api) {
        return versions.containsKey(api.id);
    }

    /** The newest version that both sides support. */
    short version(ApiKeys api) {
        short theirs = versions.getOrDefault(api.id, api.oldestVersion());
        return (short) Math.min(theirs, api.latestVersion());
    }

    /**
     * @throws IOException if there is no valid Kafka response within the timeout
     */
    AbstractResponse send(AbstractRequest.Builder<?> request, ApiKeys api) throws IOException {
        return exchange(request.build(version(api)));
    }

    private AbstractResponse exchange(AbstractRequest request) throws IOException {
        var header =
                new RequestHeader(
                        request.apiKey(), request.version(), "taffrail-doctor", CORRELATION);
        ByteBuffer frame = request.serializeWithHeader(header);
        try (Socket socket = address.connect()) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(frame.remaining());
            out.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
            out.flush();
            var in = new DataInputStream(socket.getInputStream());
            int length = in.readInt();
            if (length < Integer.BYTES || length > RESPONSE_BYTES_MAX) {
                throw new IOException("invalid Kafka response size of " + length + " bytes");
            }
            return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(length)), header);
        }
    }

    private boolean isHttp() {
        try (Socket socket = address.connect()) {
            socket.getOutputStream()
                    .write(
                            ("GET / HTTP/1.1\r\nHost: " + address + "\r\nConnection: close\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            String start =
                    new String(socket.getInputStream().readNBytes(5), StandardCharsets.US_ASCII);
            return start.equals("HTTP/");
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether the peer responds to a TLS handshake, even with an alert. */
    private boolean isTls() {
        try (Socket socket = address.connect();
                SSLSocket secured =
                        (SSLSocket)
                                trustAllContext()
                                        .getSocketFactory()
                                        .createSocket(
                                                socket, address.host(), address.port(), true)) {
            secured.startHandshake();
            return true;
        } catch (SSLException e) {
            return String.valueOf(e.getMessage()).contains("alert");
        } catch (IOException | GeneralSecurityException e) {
            return false;
        }
    }

    /** Accepts every certificate, which is safe because nothing is sent after the handshake. */
    private static SSLContext trustAllContext() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustsAll()}, null);
        return context;
    }

    private static final class TrustsAll implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
