package org.etcdbench.cluster.local;

import java.nio.file.Path;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.access.PasswordFile;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.access.TlsFiles;
import org.etcdbench.core.access.TlsMaterial;

/**
 * The security settings of managed members.
 *
 * @param tls whether clients and peers use mutual TLS
 * @param auth whether password authentication is enabled
 * @param directory receives the certificates, keys and password; created if missing
 */
public record LocalSecurity(boolean tls, boolean auth, Path directory) {
  /** The name of etcd's superuser, used when authentication is enabled. */
  public static final String USER = "root";

  /** Requires TLS, authentication or both. */
  public LocalSecurity {
    if (!tls && !auth) {
      throw new IllegalArgumentException("security must be tls, auth or both, got: neither");
    }
  }

  /**
   * Returns the client's TLS files.
   *
   * @throws IllegalStateException if TLS is disabled
   */
  public Tls client() {
    if (!tls) {
      throw new IllegalStateException("the members do not use TLS");
    }
    return new Tls(
        directory.resolve("ca.crt"),
        directory.resolve("client.crt"),
        directory.resolve("client.key"),
        false,
        null);
  }

  /** Returns the password file of {@link #USER}, which exists only with authentication. */
  public Path passwordFile() {
    return directory.resolve("root.password");
  }

  /**
   * Loads the client's TLS material and credentials.
   *
   * @throws AccessException if the files are missing or invalid
   */
  public Access access() throws AccessException {
    return new Access(
        tls ? TlsFiles.read(client()) : TlsMaterial.DEFAULT,
        auth ? new Credentials(USER, PasswordFile.read("password-file", passwordFile())) : null);
  }
}
