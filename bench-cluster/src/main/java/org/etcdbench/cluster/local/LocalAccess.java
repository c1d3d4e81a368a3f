package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.access.TlsFiles;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Generated certificates and credentials for one provider's managed clusters. Thread-safe. */
public final class LocalAccess {
  /** No TLS and no authentication. */
  public static final LocalAccess OPEN = new LocalAccess(Access.OPEN, null);

  private static final int PASSWORD_BYTES = 18;
  private static final String CA = "ca.crt";
  private static final String CERTIFICATE = "server.crt";
  private static final String KEY = "server.key";

  private final Access access;
  private final @Nullable LocalSecurity security;

  private LocalAccess(Access access, @Nullable LocalSecurity security) {
    this.access = access;
    this.security = security;
  }

  /**
   * Generates and saves the requested certificates and password.
   *
   * @param security empty for no TLS or authentication
   * @param names the members' host names and IP addresses, in addition to loopback
   * @throws ClusterException if the files cannot be written
   */
  public static LocalAccess of(Optional<LocalSecurity> security, List<String> names, Time time)
      throws ClusterException {
    if (security.isEmpty()) {
      return OPEN;
    }
    try {
      return make(security.get(), names, time.now());
    } catch (IOException e) {
      throw new ClusterException(
          "cannot create the members' security files in "
              + security.get().directory()
              + ": "
              + LocalClusters.describe(e),
          e);
    }
  }

  private static LocalAccess make(LocalSecurity security, List<String> names, Instant now)
      throws IOException {
    Files.createDirectories(security.directory());
    try {
      TlsMaterial tls = TlsMaterial.DEFAULT;
      if (security.tls()) {
        LocalCertificates.write(security.directory(), names, now);
        tls = TlsFiles.read(security.client());
      }
      Credentials root = security.auth() ? root(security) : null;
      return new LocalAccess(new Access(tls, root), security);
    } catch (AccessException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Credentials root(LocalSecurity security) throws IOException {
    byte[] secret = new byte[PASSWORD_BYTES];
    new SecureRandom().nextBytes(secret);
    String password = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    SecretFiles.writeSecret(security.passwordFile(), password + "\n");
    return new Credentials(LocalSecurity.USER, password);
  }

  /** Returns the client's TLS material and credentials. */
  public Access access() {
    return access;
  }

  /** Returns client access for use before authentication is enabled. */
  Access withoutCredentials() {
    return new Access(access.tls(), null);
  }

  /** Returns the root user to create; empty without authentication. */
  Optional<Credentials> root() {
    return access.user();
  }

  /** The scheme of members' URLs. */
  public String scheme() {
    return usesTls() ? "https" : "http";
  }

  private boolean usesTls() {
    return security != null && security.tls();
  }

  /** Returns the TLS arguments for a member that shares this file system. */
  List<String> memberArgs() {
    return security == null ? List.of() : memberArgs(security.directory().toAbsolutePath());
  }

  /**
   * Returns a member's TLS arguments; empty without TLS.
   *
   * @param directory the location of {@link #memberFiles} as the member sees it
   */
  public List<String> memberArgs(Path directory) {
    if (!usesTls()) {
      return List.of();
    }
    String ca = directory.resolve(CA).toString();
    String cert = directory.resolve(CERTIFICATE).toString();
    String key = directory.resolve(KEY).toString();
    return List.of(
        "--cert-file=" + cert,
        "--key-file=" + key,
        "--trusted-ca-file=" + ca,
        "--client-cert-auth=true",
        "--peer-cert-file=" + cert,
        "--peer-key-file=" + key,
        "--peer-trusted-ca-file=" + ca,
        "--peer-client-cert-auth=true");
  }

  /** Returns the local TLS files that each member needs; empty without TLS. */
  public List<Path> memberFiles() {
    return security == null || !security.tls()
        ? List.of()
        : Stream.of(CA, CERTIFICATE, KEY).map(security.directory()::resolve).toList();
  }

  /** Describes the security settings; empty if there are none. */
  public String describe() {
    if (security == null) {
      return "";
    }
    return (security.tls() ? ", TLS with client certificates" : "")
        + (security.auth() ? ", users and passwords" : "");
  }

  /** Deletes the password file, which is useless once the clusters are gone. */
  public void forget() throws IOException {
    if (security != null && security.auth()) {
      Files.deleteIfExists(security.passwordFile());
    }
  }

  /** Combines the site with these security settings. */
  public ClusterKind kind(ClusterKind.Site site) {
    return new ClusterKind(
        site, security != null && security.tls(), security != null && security.auth(), null);
  }
}
