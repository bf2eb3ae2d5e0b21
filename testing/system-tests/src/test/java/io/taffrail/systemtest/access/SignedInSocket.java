package io.taffrail.systemtest.access;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * A connection of one user, which sends each request in exactly the version that a test specifies.
 */
final class SignedInSocket implements AutoCloseable {

    private static final int TIMEOUT_MS = 30_000;

    private final Socket socket;

    /**
     * @param user authenticates with SASL/PLAIN; the password is the name followed by {@code
     *     -secret}
     */
    SignedInSocket(String host, int port, String user) throws IOException {
        this(host, port, "PLAIN", "\0" + user + "\0" + passwordOf(user));
    }

    /**
     * @throws IOException if the first message of that mechanism does not authenticate it
     */
    SignedInSocket(String host, int port, String mechanism, String message) throws IOException {
        socket = new Socket(host, port);
        socket.setSoTimeout(TIMEOUT_MS);
        ask(new SaslHandshakeRequestData().setMechanism(mechanism), 1);
        byte[] password = message.getBytes(StandardCharsets.UTF_8);
        var response =
                (SaslAuthenticateResponseData)
                        ask(new SaslAuthenticateRequestData().setAuthBytes(password), 2).data();
        // OAUTHBEARER reports a rejection as a challenge.
        if (response.errorCode() != 0 || response.authBytes().length > 0) {
            socket.close();
            throw new IOException("cannot authenticate: " + response.errorMessage());
        }
    }

    static String passwordOf(String user) {
        return user + "-secret";
    }

    AbstractResponse ask(ApiMessage request, int version) throws IOException {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        var header =
                new RequestHeaderData()
                        .setRequestApiKey(api.id)
                        .setRequestApiVersion((short) version)
                        .setClientId("asking");
        ByteBuffer frame =
                RequestUtils.serialize(
                        header,
                        api.requestHeaderVersion((short) version),
                        request,
                        (short) version);
        var out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(frame.remaining());
        out.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
        out.flush();
        var in = new DataInputStream(socket.getInputStream());
        var response = new ByteBufferAccessor(ByteBuffer.wrap(in.readNBytes(in.readInt())));
        new ResponseHeaderData(response, api.responseHeaderVersion((short) version));
        return AbstractResponse.parseResponse(api, response, (short) version);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
