package org.etcdbench.core.access;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and key that {@link TlsFiles} loaded. The files are not read again.
 *
 * @param files the original options
 * @param authorities the trusted CAs; empty for Java's default trust store
 * @param chain the client certificate, then any other certificates in any order; may be empty
 * @param key the client's private key; null if {@code chain} is empty
 */
public record TlsMaterial(
    Tls files,
    List<X509Certificate> authorities,
    List<X509Certificate> chain,
    @Nullable PrivateKey key) {
  /** Uses Java's default trust store and no client certificate. */
  public static final TlsMaterial DEFAULT =
      new TlsMaterial(Tls.DEFAULT, List.of(), List.of(), null);

  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  public TlsMaterial {
    authorities = List.copyOf(authorities);
    chain = List.copyOf(chain);
    if (chain.isEmpty() != (key == null)) {
      throw new IllegalArgumentException(
          "a client certificate and its key must be specified together");
    }
  }

  /** The name that server certificates must match; empty for the URL's host. */
  public Optional<String> serverName() {
    return Optional.ofNullable(files.serverName());
  }

  /** The client certificate's common name. The last one wins, as in Go's crypto/x509. */
  Optional<String> commonName() {
    if (chain.isEmpty()) {
      return Optional.empty();
    }
    try {
      return new LdapName(chain.get(0).getSubjectX500Principal().getName())
          .getRdns().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .map(part -> part.getValue().toString())
              .reduce((earlier, later) -> later);
    } catch (InvalidNameException e) {
      throw new IllegalStateException("X500Principal returned a name that is not RFC 2253", e);
    }
  }

  public boolean verifies() {
    return !files.skipVerify();
  }

  /**
   * Creates a client context. Its trust manager also verifies host names, so callers need not
   * enable that check. Create each engine with the URL's host as its peer.
   */
  public SSLContext sslContext() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          keyManager().map(own -> new KeyManager[] {own}).orElse(null),
          new TrustManager[] {trustManager()},
          null);
      return context;
    } catch (GeneralSecurityException e) {
      // the certificates and key were validated when loaded
      throw new IllegalStateException(
          "the Java runtime cannot initialize TLS: " + e.getMessage(), e);
    }
  }

  /** Returns the enabled TLS versions. */
  public static String[] protocols() {
    return PROTOCOLS.clone();
  }

  /** Creates the verifier of members' certificates and host names, for any TLS provider. */
  public TrustManager trustManager() throws GeneralSecurityException {
    return MemberTrust.of(this);
  }

  /** Creates the source of the client's certificate; empty if the client has none. */
  public Optional<KeyManager> keyManager() {
    return Optional.ofNullable(key).map(own -> new ClientIdentity(chain, own));
  }

  @Override
  public String toString() {
    return "TlsMaterial[" + files + "]";
  }
}
