package org.etcdbench.core.access;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the client's certificates without validating them as a chain, as etcdctl does. etcd
 * searches all that follow the first for a path to a trusted CA, whereas Java's key stores refuse
 * repeated, unrelated and out-of-order certificates.
 */
final class ClientIdentity extends X509ExtendedKeyManager {
  private static final String ALIAS = "client";

  private final List<X509Certificate> certificates;
  private final PrivateKey key;

  /** The first certificate must be the key's. */
  ClientIdentity(List<X509Certificate> certificates, PrivateKey key) {
    this.certificates = certificates;
    this.key = key;
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] trusted, @Nullable Socket socket) {
    return alias(List.of(keyTypes), trusted);
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] trusted, @Nullable SSLEngine engine) {
    return alias(List.of(keyTypes), trusted);
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] trusted) {
    return alias(List.of(keyType), trusted) == null ? null : new String[] {ALIAS};
  }

  private @Nullable String alias(List<String> keyTypes, Principal @Nullable [] trusted) {
    boolean acceptable = trusted == null || trusted.length == 0 || verifiable(List.of(trusted));
    return acceptable && keyTypes.contains(key.getAlgorithm()) ? ALIAS : null;
  }

  /**
   * Whether the server names an issuer, or the client's certificate itself. A server for which
   * client certificates are optional accepts a client without one, but not an unverifiable one.
   */
  private boolean verifiable(List<Principal> trusted) {
    return trusted.contains(certificates.get(0).getSubjectX500Principal())
        || certificates.stream()
            .map(X509Certificate::getIssuerX500Principal)
            .anyMatch(trusted::contains);
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return certificates.toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return key;
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }
}
