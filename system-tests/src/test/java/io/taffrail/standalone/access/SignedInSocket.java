package io.taffrail.standalone.access;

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

/** A connection of one user, which sends each request in the very version that a test names. */
final class SignedInSocket implements AutoCloseable {

    private static final int TIMEOUT_MS = 30_000;

    private final Socket socket;

    /**
     * @param user signs in by SASL/PLAIN, with its name and {@code -secret} as its password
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
        var answer =
                (SaslAuthenticateResponseData)
                        ask(new SaslAuthenticateRequestData().setAuthBytes(password), 2).data();
        // OAUTHBEARER reports a rejection as a challenge.
        if (answer.errorCode() != 0 || answer.authBytes().length > 0) {
            socket.close();
            throw new IOException("cannot authenticate: " + answer.errorMessage());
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
        var answer = new ByteBufferAccessor(ByteBuffer.wrap(in.readNBytes(in.readInt())));
        new ResponseHeaderData(answer, api.responseHeaderVersion((short) version));
        return AbstractResponse.parseResponse(api, answer, (short) version);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
