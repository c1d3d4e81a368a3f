package org.etcdbench.core.access;

import java.nio.file.Path;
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

  /**
   * Reads the PEM files for members that require a client certificate, like {@code --cacert},
   * {@code --cert} and {@code --key}.
   *
   * @throws IllegalArgumentException if a file is unusable; the message names it and the reason
   */
  public static Access mutualTls(Path caCert, Path cert, Path key) {
    return read(new Tls(caCert, cert, key, false, null));
  }

  /**
   * Like {@link #mutualTls}, for members that require no client certificate.
   *
   * @throws IllegalArgumentException if the file is unusable
   */
  public static Access serverTls(Path caCert) {
    return read(new Tls(caCert, null, null, false, null));
  }

  private static Access read(Tls files) {
    try {
      return new Access(TlsFiles.read(files), null);
    } catch (AccessException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Returns a copy that logs in as this etcd user. Without TLS, start from {@link #OPEN}. */
  public Access withUser(String name, String password) {
    return new Access(tls, new Credentials(name, password));
  }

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
