package org.etcdbench.core.access;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * TLS options. All files are in PEM format.
 *
 * @param caCert the trusted CAs; null for Java's default trust store
 * @param cert the client certificate and any intermediates, in any order; null for none
 * @param key the private key of {@code cert}: PKCS#8, PKCS#1 or SEC1; null without {@code cert}
 * @param skipVerify whether to skip verification of server certificates
 * @param serverName the name that server certificates must match; null for the URL's host
 */
public record Tls(
    @Nullable Path caCert,
    @Nullable Path cert,
    @Nullable Path key,
    boolean skipVerify,
    @Nullable String serverName) {
  /** Uses Java's default trust store and no client certificate. */
  public static final Tls DEFAULT = new Tls(null, null, null, false, null);

  public Tls {
    if ((cert == null) != (key == null)) {
      throw new IllegalArgumentException(
          "cert and key must be specified together, got only " + (cert == null ? "key" : "cert"));
    }
    if (serverName != null && serverName.isBlank()) {
      throw new IllegalArgumentException("server-name must not be blank");
    }
    if (skipVerify && caCert != null) {
      throw new IllegalArgumentException(
          "cacert cannot be combined with insecure-skip-tls-verify, which disables certificate verification; remove one");
    }
  }
}
