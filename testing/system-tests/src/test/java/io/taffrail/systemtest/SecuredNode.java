package io.taffrail.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node that requires authentication. Its first user was created before authentication was
 * enabled.
 */
public final class SecuredNode {

    public static final String ADMIN = "admin";
    public static final String PASSWORD = "s3cret";

    private static final Pattern CLUSTER = Pattern.compile("\"cluster_id\":\"([^\"]+)\"");

    private SecuredNode() {}

    /** Starts a node whose only user is an administrator. */
    public static Standalone start(Path data) throws Exception {
        return start(data, Map.of(), _ -> {});
    }

    /**
     * @param preparation runs before authentication is enabled
     */
    public static Standalone start(
            Path data, Map<String, String> moreSettings, Consumer<Standalone> preparation)
            throws Exception {
        UpOptions open = Node.options(data);
        try (Standalone node = Standalone.start(open);
                HttpClient client = HttpClient.newHttpClient()) {
            URI clusters = URI.create(node.httpUrl() + "/v3/clusters");
            String listed =
                    client.send(HttpRequest.newBuilder(clusters).build(), BodyHandlers.ofString())
                            .body();
            Matcher id = CLUSTER.matcher(listed);
            assertThat(id.find()).as(listed).isTrue();
            var made =
                    client.send(
                            HttpRequest.newBuilder(
                                            URI.create(
                                                    clusters
                                                            + "/"
                                                            + id.group(1)
                                                            + "/users/"
                                                            + ADMIN))
                                    .header("Content-Type", "application/json")
                                    .PUT(
                                            BodyPublishers.ofString(
                                                    "{\"password\":\"" + PASSWORD + "\"}"))
                                    .build(),
                            BodyHandlers.ofString());
            assertThat(made.statusCode()).as(made.body()).isEqualTo(204);
            preparation.accept(node);
        }
        return restart(data, moreSettings);
    }

    /** Starts a node that already has its administrator. */
    public static Standalone restart(Path data, Map<String, String> moreSettings) throws Exception {
        var settings = new HashMap<>(moreSettings);
        settings.put(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:" + ADMIN);
        return Standalone.start(new UpOptions(data, 0, 0, Node.options(data).host(), settings));
    }
}
