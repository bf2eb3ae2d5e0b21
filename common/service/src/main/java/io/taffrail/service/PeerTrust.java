package io.taffrail.service;

import java.net.Socket;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.springframework.boot.ssl.SslBundle;

/**
 * Decides whether an HTTPS server is another gateway. A server with this gateway's own certificate
 * has proved that it has the private key, so its address need not be in the certificate: the pods
 * of a Deployment have no stable names. Any other server is verified as usual. Any thread.
 */
final class PeerTrust extends X509ExtendedTrustManager {

    private volatile SslBundle bundle;

    PeerTrust(SslBundle bundle) {
        this.bundle = bundle;
    }

    /** Called when the certificate is renewed. */
    void update(SslBundle renewed) {
        bundle = renewed;
    }

    private boolean isOwn(X509Certificate[] chain) throws CertificateException {
        KeyStore keys = bundle.getStores().getKeyStore();
        try {
            String alias = keys == null ? null : keys.getCertificateAlias(chain[0]);
            if (keys == null || alias == null || !keys.isKeyEntry(alias)) {
                return false;
            }
        } catch (KeyStoreException e) {
            throw new CertificateException(e);
        }
        chain[0].checkValidity();
        return true;
    }

    private X509ExtendedTrustManager usual() {
        return Arrays.stream(bundle.getManagers().getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        if (!isOwn(chain)) {
            usual().checkServerTrusted(chain, type);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        usual().checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        if (!isOwn(chain)) {
            usual().checkServerTrusted(chain, type, socket);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        usual().checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        if (!isOwn(chain)) {
            usual().checkServerTrusted(chain, type, engine);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        usual().checkClientTrusted(chain, type, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return usual().getAcceptedIssuers();
    }
}
