package io.taffrail.gateway.tomcat;

import org.apache.coyote.Processor;
import org.apache.coyote.Request;
import org.apache.coyote.Response;
import org.apache.coyote.UpgradeProtocol;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.coyote.http2.Http2Protocol;

/**
 * HTTP/1.1 over a {@link GatewayEndpoint}. Tomcat instantiates it by name.
 *
 * <p>It compresses the JSON of the dashboard and the admin API for clients that accept it. Pages of
 * records compress themselves, at a faster level, and streams are not compressed.
 */
public final class GatewayHttpProtocol extends Http11NioProtocol {

    private static final int COMPRESSED_BYTES_MIN = 1_024;

    public GatewayHttpProtocol() {
        super(new GatewayEndpoint());
        setCompression("on");
        setCompressionMinSize(COMPRESSED_BYTES_MIN);
        setCompressibleMimeType("application/json,text/html");
    }

    @Override
    protected Processor createProcessor() {
        return RequestConnection.newProcessor(this);
    }

    /** Spring Boot adds HTTP/2 with Tomcat's defaults if {@code server.http2.enabled} is set. */
    @Override
    public void addUpgradeProtocol(UpgradeProtocol protocol) {
        super.addUpgradeProtocol(
                protocol instanceof Http2Protocol ? new GatewayHttp2Protocol() : protocol);
    }

    @Override
    public boolean useCompression(Request request, Response response) {
        String path = request.requestURI().toString();
        boolean isGet = "GET".equals(request.getMethod());
        return isGet
                && (path.startsWith("/ui/") || path.startsWith("/v3/"))
                && super.useCompression(request, response);
    }

    /** Also serves HTTP on an HTTPS port. Needs a {@link PlaintextValve}. */
    void acceptPlaintext() {
        ((GatewayEndpoint) getEndpoint()).acceptPlaintext();
    }
}
