package io.taffrail.gateway.app;

import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ResourcePattern;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import io.taffrail.kernel.metadata.MetadataEvent.AclRemoved;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.protocol.security.Passwords;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** A gateway that requires authentication. Each user's password is the user name reversed. */
public final class SecuredGateway implements AutoCloseable {

    /** The super user. */
    public static final String ROOT = "root";

    private static final String MECHANISM = "SCRAM-SHA-256";
    private static final Duration WAIT = Duration.ofSeconds(15);
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final MemoryGateway gateway;

    private SecuredGateway(MemoryGateway gateway) {
        this.gateway = gateway;
    }

    public static SecuredGateway start(Map<String, Object> more) {
        String kafkas = "taffrail.gateway.broker-properties.";
        var properties = new HashMap<String, Object>(more);
        properties.put(
                kafkas + "[authorizer.class.name]",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        properties.put(kafkas + "[super.users]", "User:" + ROOT);
        var secured = new SecuredGateway(MemoryGateway.start(properties));
        secured.addUser(ROOT);
        return secured;
    }

    public MemoryGateway gateway() {
        return gateway;
    }

    public void addUser(String name) {
        setPassword(name, password(name));
    }

    public void setPassword(String user, String password) {
        gateway.cluster()
                .apply(
                        new CredentialChanged(
                                user, MECHANISM, Passwords.credential(MECHANISM, password)));
    }

    /** Copies a user's credentials, as if both gateways belonged to one cluster. */
    public void takeUser(String name, SecuredGateway from) {
        from.gateway
                .cluster()
                .image()
                .access()
                .credentials(name)
                .forEach((mechanism, credential) ->
                        gateway.cluster()
                                .apply(new CredentialChanged(name, mechanism, credential)));
    }

    public static String password(String user) {
        return new StringBuilder(user).reverse().toString();
    }

    public void allow(String user, Operation operation, ResourceKind kind, String name) {
        gateway.cluster().apply(new AclAdded(acl(user, operation, kind, name)));
    }

    public void withdraw(String user, Operation operation, ResourceKind kind, String name) {
        gateway.cluster().apply(new AclRemoved(acl(user, operation, kind, name)));
    }

    private static Acl acl(String user, Operation operation, ResourceKind kind, String name) {
        return new Acl(
                ResourcePattern.literal(kind, name), Principal.user(user), "*", operation, true);
    }

    /** The Authorization header for that user. */
    public static String basic(String user) {
        return basic(user, password(user));
    }

    public static String basic(String user, String password) {
        byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(both);
    }

    /**
     * @param headers alternating names and values
     */
    public HttpResponse<String> get(String path, String... headers)
            throws IOException, InterruptedException {
        return send("GET", path, "", headers);
    }

    public HttpResponse<String> getAs(String user, String path)
            throws IOException, InterruptedException {
        return get(path, "Authorization", basic(user));
    }

    public HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(gateway.uri(path))
                        .timeout(WAIT)
                        .method(
                                method,
                                body.isEmpty()
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        gateway.close();
    }
}
