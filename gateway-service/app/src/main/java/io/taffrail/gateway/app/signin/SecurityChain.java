package io.taffrail.gateway.app.signin;

import io.taffrail.protocol.security.CertificateNames;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationFilter;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.FilterChainProxy;
import org.springframework.security.web.authentication.UsernamePasswordAuthenticationFilter;
import org.springframework.security.web.authentication.logout.HttpStatusReturningLogoutSuccessHandler;
import org.springframework.security.web.authentication.logout.LogoutFilter;
import org.springframework.security.web.authentication.preauth.x509.X509AuthenticationFilter;
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter;
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository;
import org.springframework.security.web.context.SecurityContextHolderFilter;
import org.springframework.security.web.util.matcher.AnyRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * The Spring Security filters that authenticate a user, in order. They are assembled here because
 * Spring's configuration classes add other filters, which read form bodies (records, in this API)
 * or keep sessions in memory.
 */
final class SecurityChain {

    /** The browser session: POST signs in, DELETE signs out. */
    static final String SESSION = "/ui/v1/session";

    private final SessionCookies sessions;
    private final UnauthorizedEntryPoint rejections;
    private final CertificateNames names;

    SecurityChain(
            SessionCookies sessions, UnauthorizedEntryPoint rejections, CertificateNames names) {
        this.sessions = sessions;
        this.rejections = rejections;
        this.names = names;
    }

    /**
     * @param users authenticates credentials
     * @param additional run before the filters that read credentials
     * @param last receives every request, with the result of authentication
     */
    Filter of(AuthenticationManager users, List<Filter> additional, Filter last) {
        List<Filter> filters = new ArrayList<>();
        filters.add(new SecurityContextHolderFilter(sessions));
        filters.add(signOut());
        filters.addAll(additional);
        filters.add(signIn(users));
        filters.add(certificates(users));
        filters.add(tokens(users));
        filters.add(new BasicAuthenticationFilter(users, rejections));
        filters.add(last);
        var proxy =
                new FilterChainProxy(
                        new DefaultSecurityFilterChain(AnyRequestMatcher.INSTANCE, filters));
        // Paths contain group and topic names. Authorization does not depend on the path: each
        // endpoint checks the name that it actually uses.
        proxy.setFirewall(new PermissiveFirewall());
        proxy.afterPropertiesSet();
        return proxy;
    }

    private Filter signOut() {
        var filter =
                new LogoutFilter(
                        new HttpStatusReturningLogoutSuccessHandler(HttpStatus.NO_CONTENT),
                        (request, response, _) -> sessions.delete(request, response));
        filter.setLogoutRequestMatcher(isSession("DELETE"));
        return filter;
    }

    private Filter signIn(AuthenticationManager users) {
        var filter =
                new UsernamePasswordAuthenticationFilter(users) {
                    @Override
                    protected @Nullable String obtainPassword(HttpServletRequest request) {
                        // Spring also reads it from the query, which proxies log.
                        if (request.getQueryString() != null) {
                            throw new BadCredentialsException(
                                    "a login must not have a query: send the user name and password in the body");
                        }
                        return super.obtainPassword(request);
                    }
                };
        filter.setRequiresAuthenticationRequestMatcher(isSession("POST"));
        filter.setSecurityContextRepository(sessions);
        filter.setAuthenticationSuccessHandler(
                (_, response, _) -> response.setStatus(HttpStatus.NO_CONTENT.value()));
        filter.setAuthenticationFailureHandler(rejections::commence);
        return filter;
    }

    private Filter certificates(AuthenticationManager users) {
        var filter = new X509AuthenticationFilter();
        filter.setPrincipalExtractor(certificate ->
                Objects.requireNonNullElse(
                        names.nameOf(certificate.getSubjectX500Principal().getName()),
                        CertificateProvider.UNMAPPED));
        filter.setAuthenticationManager(users);
        filter.setSecurityContextRepository(new RequestAttributeSecurityContextRepository());
        return filter;
    }

    private Filter tokens(AuthenticationManager users) {
        var filter =
                new BearerTokenAuthenticationFilter(
                        RequestTokenConverter.restrictingUrls(users), new RequestTokenConverter());
        filter.setAuthenticationEntryPoint(rejections);
        return filter;
    }

    private static RequestMatcher isSession(String method) {
        return request -> request.getMethod().equals(method) && isSession(request);
    }

    private static boolean isSession(HttpServletRequest request) {
        return request.getServletPath().equals(SESSION);
    }
}
