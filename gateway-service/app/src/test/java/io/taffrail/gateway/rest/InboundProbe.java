package io.taffrail.gateway.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import java.net.http.HttpResponse;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One inbound endpoint of a secured gateway, as its owner and its sender see it. */
record InboundProbe(SecuredGateway secured, String topic, String path, String secret) {

    /** In the settings, ' stands for ". */
    static InboundProbe create(SecuredGateway secured, String user, String topic, String settings)
            throws Exception {
        var response =
                secured.send(
                        "PUT",
                        "/topics/" + topic + "/inbound/in",
                        settings.replace('\'', '"'),
                        "Authorization",
                        SecuredGateway.basic(user));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        JsonNode created = json(response);
        return new InboundProbe(
                secured,
                topic,
                created.get("path").asString(),
                created.path("secret").asString("own-secret"));
    }

    static JsonNode json(HttpResponse<String> response) {
        return JsonMapper.shared().readTree(response.body());
    }

    InboundProbe withSecret(String other) {
        return new InboundProbe(secured, topic, path, other);
    }

    HttpResponse<String> manage(String user, String method, String suffix, String body)
            throws Exception {
        return secured.send(
                method,
                "/topics/" + topic + "/inbound/in" + suffix,
                body.replace('\'', '"'),
                "Authorization",
                SecuredGateway.basic(user));
    }

    String hmac(String content) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
        return HexFormat.of().formatHex(mac.doFinal(content.getBytes(UTF_8)));
    }

    HttpResponse<String> github(String id, String body, String... more) throws Exception {
        return secured.send(
                "POST",
                path,
                body,
                Stream.concat(
                                Stream.of(
                                        "X-Hub-Signature-256",
                                        "sha256=" + hmac(body),
                                        "X-GitHub-Delivery",
                                        id,
                                        "X-GitHub-Event",
                                        "push"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    List<JsonNode> records() throws Exception {
        return json(secured.getAs(
                        SecuredGateway.ROOT,
                        "/topics/" + topic + "/records?value_format=string&key_format=string"))
                .get("records")
                .valueStream()
                .toList();
    }

    JsonNode lastResult() throws Exception {
        return json(manage(SecuredGateway.ROOT, "GET", "/results", "")).at("/results/0");
    }
}
