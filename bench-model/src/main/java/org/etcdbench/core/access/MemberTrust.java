package org.etcdbench.core.access;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a member's certificate and explains any rejection. The certificate must be signed by a
 * trusted CA, be currently valid, and match the host or configured server name.
 */
final class MemberTrust extends X509ExtendedTrustManager {
  private final TlsMaterial tls;
  private final X509ExtendedTrustManager chains;

  private MemberTrust(TlsMaterial tls, X509ExtendedTrustManager chains) {
    this.tls = tls;
    this.chains = chains;
  }

  static X509ExtendedTrustManager of(TlsMaterial tls) throws GeneralSecurityException {
    return tls.verifies() ? new MemberTrust(tls, chains(tls.authorities())) : new TrustAll();
  }

  private static X509ExtendedTrustManager chains(List<X509Certificate> authorities)
      throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(authorities.isEmpty() ? null : storeOf(authorities));
    return Stream.of(factory.getTrustManagers())
        .filter(X509ExtendedTrustManager.class::isInstance)
        .map(X509ExtendedTrustManager.class::cast)
        .findFirst()
        .orElseThrow();
  }

  private static KeyStore storeOf(List<X509Certificate> authorities)
      throws GeneralSecurityException {
    KeyStore store = emptyStore();
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("authority" + i, authorities.get(i));
    }
    return store;
  }

  private static KeyStore emptyStore() throws GeneralSecurityException {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      return store;
    } catch (IOException e) {
      throw new GeneralSecurityException(e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain, authType, engine.getHandshakeSession());
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check(chain, authType, socket instanceof SSLSocket ssl ? ssl.getHandshakeSession() : null);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain, authType, null);
  }

  private void check(X509Certificate[] chain, String authType, @Nullable SSLSession session)
      throws CertificateException {
    requireTrusted(chain, authType);
    String host = tls.serverName().orElseGet(() -> session == null ? "" : session.getPeerHost());
    HostNames names = HostNames.of(chain[0]);
    if (host == null || !names.include(host)) {
      throw new UntrustedMemberException(
          "the member's certificate is valid for "
              + (names.all().isEmpty() ? "no host names" : String.join(", ", names.all()))
              + ", not for "
              + host
              + "; if this is the correct member, set --server-name to a name in its certificate",
          null);
    }
  }

  private void requireTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    try {
      chains.checkServerTrusted(chain, authType);
    } catch (CertificateException e) {
      for (X509Certificate certificate : chain) {
        requireValidNow(certificate);
      }
      throw new UntrustedMemberException(
          "the member's certificate, issued by "
              + chain[chain.length - 1].getIssuerX500Principal().getName()
              + ", is not signed by a CA "
              + (tls.files().caCert() == null
                  ? "that Java trusts; specify the CA with --cacert"
                  : "in " + tls.files().caCert())
              + " ("
              + Throwables.getRootCause(e).getMessage()
              + ")",
          e);
    }
  }

  private static void requireValidNow(X509Certificate certificate) throws CertificateException {
    try {
      certificate.checkValidity();
    } catch (CertificateExpiredException e) {
      throw new UntrustedMemberException(
          "the member's certificate chain has expired: "
              + certificate.getSubjectX500Principal().getName()
              + " was valid until "
              + certificate.getNotAfter().toInstant(),
          e);
    } catch (CertificateNotYetValidException e) {
      throw new UntrustedMemberException(
          "the member's certificate chain is not valid yet: "
              + certificate.getSubjectX500Principal().getName()
              + " is valid from "
              + certificate.getNotBefore().toInstant()
              + " onward; check the clocks on both machines",
          e);
    }
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chains.getAcceptedIssuers();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw noServer();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    throw noServer();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    throw noServer();
  }

  private static CertificateException noServer() {
    return new CertificateException(
        "this trust manager is client-only and does not accept client certificates");
  }

  /** Accepts any server certificate, for {@code --insecure-skip-tls-verify}. */
  private static final class TrustAll extends X509ExtendedTrustManager {

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
      // verification is disabled
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {
      // verification is disabled
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
      // verification is disabled
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      throw noServer();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      throw noServer();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      throw noServer();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
