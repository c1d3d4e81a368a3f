package org.etcdbench.core.access;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * TLS material and credentials for a cluster. The scheme of each member's URL decides whether TLS
 * is used.
 *
 * @param tls applies to {@code https} URLs
 * @param credentials null for an unauthenticated client
 */
public record Access(TlsMaterial tls, @Nullable Credentials credentials) {
  /** Uses Java's default trust store and no credentials. */
  public static final Access OPEN = new Access(TlsMaterial.DEFAULT, null);

  public Optional<Credentials> user() {
    return Optional.ofNullable(credentials);
  }

  /**
   * The user whose permissions apply. Without credentials, a member that runs with {@code
   * --client-cert-auth} takes it from the common name of the client certificate.
   */
  public Optional<String> userName() {
    return user().map(Credentials::user).or(tls::commonName);
  }

  /** Describes the user, for use as the subject of a message. */
  public String describeUser() {
    String source = credentials == null ? " (the common name of the client certificate)" : "";
    return userName().map(name -> "user " + name + source).orElse("an unauthenticated client");
  }
}
