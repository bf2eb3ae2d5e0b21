package io.taffrail.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ResourcePattern;
import io.taffrail.kernel.config.AccessConfigs;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.Passwords;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** Authorization on the HTTP port of a standalone controller or broker. */
class PortGuardTest {

    private static final String METRICS = "/actuator/prometheus";
    private static final String MECHANISM = "SCRAM-SHA-256";
    private static final Map<String, String> AUTHORIZER =
            Map.of(AccessConfigs.AUTHORIZER_CLASS_NAME, AccessConfigs.STANDARD_AUTHORIZER);
    private static final KeyText KEY = KeyText.generate(new Random(1));

    /** The user prometheus may describe the cluster, and eve has only a password. */
    private static final MetadataImage USERS =
            MetadataImage.EMPTY
                    .evolve(password("prometheus"), 1)
                    .evolve(password("eve"), 2)
                    .evolve(mayDescribe("prometheus"), 3)
                    .evolve(
                            new ApiKeyChanged(
                                    KEY.id(), KEY.toStored("prometheus", 0, Long.MAX_VALUE)),
                            4);

    private static CredentialChanged password(String user) {
        return new CredentialChanged(
                user, MECHANISM, Passwords.credential(MECHANISM, user + "-secret"));
    }

    private static AclAdded mayDescribe(String user) {
        return new AclAdded(
                new Acl(
                        ResourcePattern.literal(ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME),
                        Principal.user(user),
                        "*",
                        Operation.DESCRIBE,
                        true));
    }

    private static MockHttpServletResponse get(PortGuard guard, String path, String... header)
            throws Exception {
        var request = new MockHttpServletRequest("GET", path);
        request.setServletPath(path);
        if (header.length > 0) {
            request.addHeader(header[0], header[1]);
        }
        var response = new MockHttpServletResponse();
        guard.doFilter(request, response, new MockFilterChain());
        return response;
    }

    private static String basic(String user, String password) {
        byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(both);
    }

    private static PortGuard guard(
            Map<String, String> settings, boolean isRequired, boolean isTransition) {
        return new PortGuard(
                new PortUsers(() -> USERS, settings), isRequired, isTransition, Clock.system());
    }

    @Test
    void withoutAuthenticationEverythingIsOpen() throws Exception {
        PortGuard guard = guard(Map.of(), false, false);

        assertThat(get(guard, METRICS).getStatus()).isEqualTo(200);
        assertThat(get(guard, "/error").getStatus()).as("no path of clients").isEqualTo(404);
        assertThat(guard.isGuarded()).isFalse();
    }

    @Test
    void metricsAreForUsersWhoMayDescribeTheCluster() throws Exception {
        PortGuard guard = guard(AUTHORIZER, false, false);

        MockHttpServletResponse stranger = get(guard, METRICS);
        assertThat(stranger.getStatus()).isEqualTo(401);
        assertThat(stranger.getHeader("WWW-Authenticate")).startsWith("Basic");
        assertThat(stranger.getContentAsString()).contains("send a user name and password");
        assertThat(get(guard, METRICS, "Authorization", basic("prometheus", "guess")).getStatus())
                .isEqualTo(401);
        MockHttpServletResponse eve =
                get(guard, METRICS, "Authorization", basic("eve", "eve-secret"));
        assertThat(eve.getStatus()).isEqualTo(403);
        assertThat(eve.getContentAsString())
                .contains("User:eve is not authorized to DESCRIBE the cluster");

        String right = basic("prometheus", "prometheus-secret");
        assertThat(get(guard, METRICS, "Authorization", right).getStatus()).isEqualTo(200);
        assertThat(get(guard, METRICS, "X-API-Key", KEY.text()).getStatus()).isEqualTo(200);
        assertThat(get(guard, METRICS, "Authorization", "Bearer " + KEY.text()).getStatus())
                .isEqualTo(200);
        assertThat(get(guard, "/controller/v1/configs", "Authorization", right).getStatus())
                .as("settings have a right of their own")
                .isEqualTo(403);
        assertThat(guard.isGuarded()).isTrue();
    }

    @Test
    void probesNeedNoPassword() throws Exception {
        PortGuard guard = guard(AUTHORIZER, false, false);

        assertThat(get(guard, "/actuator/health/readiness").getStatus()).isEqualTo(200);
        assertThat(get(guard, "/actuator/healthy").getStatus()).isEqualTo(401);
    }

    @Test
    void transitionModeAcceptsClientsWithoutCredentials() throws Exception {
        PortGuard guard = guard(AUTHORIZER, false, true);

        assertThat(get(guard, METRICS).getStatus()).isEqualTo(200);
        assertThat(get(guard, METRICS, "Authorization", basic("eve", "guess")).getStatus())
                .isEqualTo(401);
    }

    @Test
    void passwordsCanBeRequiredWithoutAnAuthorizer() throws Exception {
        PortGuard guard = guard(Map.of(), true, false);

        assertThat(get(guard, METRICS).getStatus()).isEqualTo(401);
        assertThat(get(guard, METRICS, "Authorization", basic("eve", "eve-secret")).getStatus())
                .isEqualTo(200);
    }
}
