package io.taffrail.service;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.Passwords;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.authentication.www.BasicAuthenticationConverter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks who reads the metrics and the metadata of a node, where gateways ask their clients: the same
 * users, who need the same right to the cluster. Health is free, since probes have no password.
 */
final class PortGuard extends HttpFilter implements GuardedHttp {
    private static final long serialVersionUID = 1L;

    private static final String HEALTH = "/actuator/health";
    private static final String SETTINGS = "/controller/v1/configs";
    private static final String BEARER = "Bearer ";

    /** Where the container goes with what has failed. Who asks for it has found nothing. */
    private static final String ERRORS = "/error";

    private final transient PortUsers users;
    private final boolean isRequired;
    private final boolean isTransition;
    private final transient Clock clock;
    private final transient Passwords passwords;

    /**
     * @param isRequired whether clients sign in without an authorizer too
     * @param isTransition whether those who show nothing may still read everything
     */
    PortGuard(PortUsers users, boolean isRequired, boolean isTransition, Clock clock) {
        this.users = users;
        this.isRequired = isRequired;
        this.isTransition = isTransition;
        this.clock = clock;
        this.passwords = new Passwords(clock);
    }

    @Override
    public boolean isGuarded() {
        return !isTransition && asks(users.rules());
    }

    private boolean asks(AccessRules rules) {
        return isRequired || rules.settings().areAclsOn();
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String path = request.getServletPath();
        boolean isHealth = path.equals(HEALTH) || path.startsWith(HEALTH + "/");
        AccessRules rules = users.rules();
        if (isHealth || !asks(rules) || isTransition && !showsSomething(request)) {
            go(request, response, chain);
            return;
        }
        String user = user(request, users.image().get().access());
        if (user == null) {
            response.addHeader(
                    HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"taffrail\", charset=\"UTF-8\"");
            refuse(
                    request,
                    response,
                    HttpStatus.UNAUTHORIZED,
                    "authentication is required: send a user name and password (Basic) or an API key (X-API-Key)");
            return;
        }
        Operation needed =
                path.startsWith(SETTINGS) ? Operation.DESCRIBE_CONFIGS : Operation.DESCRIBE;
        var caller = new Caller(Principal.user(user), request.getRemoteAddr());
        Access access = rules.of(caller);
        if (access.allowsOnCluster(needed)) {
            request.setAttribute(Access.class.getName(), access);
            go(request, response, chain);
        } else {
            refuse(
                    request,
                    response,
                    HttpStatus.FORBIDDEN,
                    "%s is not authorized to %s the cluster: add an ACL that allows it"
                            .formatted(caller.principal(), needed));
        }
    }

    private static void go(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request.getServletPath().equals(ERRORS)) {
            response.sendError(HttpStatus.NOT_FOUND.value());
        } else {
            chain.doFilter(request, response);
        }
    }

    private static boolean showsSomething(HttpServletRequest request) {
        return request.getHeader(HttpHeaders.AUTHORIZATION) != null || key(request) != null;
    }

    /** Null for one who shows nothing that is right. */
    private @Nullable String user(HttpServletRequest request, AccessImage known) {
        KeyText key = key(request);
        if (key != null) {
            ApiKey kept = known.apiKeys().get(key.id());
            return kept != null && key.opens(kept, clock.nowMs()) ? kept.user() : null;
        }
        try {
            Authentication shown = new BasicAuthenticationConverter().convert(request);
            return shown != null
                            && shown.getCredentials() instanceof String password
                            && passwords.isRight(known, shown.getName(), password)
                    ? shown.getName()
                    : null;
        } catch (AuthenticationException malformed) {
            return null;
        }
    }

    private static @Nullable KeyText key(HttpServletRequest request) {
        String own = request.getHeader("X-API-Key");
        String shown = own == null ? request.getHeader(HttpHeaders.AUTHORIZATION) : own;
        if (shown == null) {
            return null;
        }
        boolean isBearer = shown.regionMatches(true, 0, BEARER, 0, BEARER.length());
        return KeyText.parse((isBearer ? shown.substring(BEARER.length()) : shown).strip());
    }

    /** As problem+json (RFC 9457), like the controller's own errors. */
    private static void refuse(
            HttpServletRequest request, HttpServletResponse response, HttpStatus status, String why)
            throws IOException {
        Map<String, Object> problem = new LinkedHashMap<>();
        problem.put("title", status.getReasonPhrase());
        problem.put("status", status.value());
        problem.put("detail", why);
        problem.put("instance", request.getRequestURI());
        response.setStatus(status.value());
        response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
        response.getOutputStream().write(JsonMapper.shared().writeValueAsBytes(problem));
    }
}
