package org.etcdbench.cli.options;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.access.Tls;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for TLS and authentication; to be mixed into every command that talks to members. */
@Heading(Heading.Group.ACCESS)
public final class AccessOptions {
  /** The environment variable that may hold the password. */
  static final String PASSWORD = "ETCD_BENCH_PASSWORD";

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description =
          "CA certificates (PEM) used to verify the members. Default: Java's trust store.")
  private @Nullable Path caCert;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "Client certificate (PEM), for members that require one.")
  private @Nullable Path cert;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Private key (PEM) for --cert, in PKCS#1, PKCS#8 or SEC1 format.")
  private @Nullable Path key;

  @Option(
      names = "--insecure-skip-tls-verify",
      description = "Do not verify the members' certificates.")
  private boolean skipVerify;

  @Option(
      names = "--server-name",
      paramLabel = "NAME",
      description =
          "Server name to expect in the members' certificates. Default: the host in each member's URL.")
  private @Nullable String serverName;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "User name for etcd authentication. The password is read from --password-file, the ETCD_BENCH_PASSWORD environment variable or a prompt.")
  private @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File that contains the password for --user.")
  private @Nullable Path passwordFile;

  private AccessSettings ofProfile = AccessSettings.NONE;
  private @Nullable Access read;

  /** Has the profile say what no option says. */
  public void fallBackOn(AccessSettings profile) {
    ofProfile = profile;
  }

  /** Whether anything is said about TLS: endpoints without a scheme are then https. */
  public boolean secured() {
    return tlsOption().isPresent() || !ofProfile.tls().equals(Tls.DEFAULT);
  }

  /** The first option that was given. */
  public Optional<String> given() {
    return tlsOption()
        .or(() -> Optional.ofNullable(user).map(name -> "--user"))
        .or(() -> Optional.ofNullable(passwordFile).map(file -> "--password-file"));
  }

  private Optional<String> tlsOption() {
    return Stream.of(
            caCert == null ? "" : "--cacert",
            cert == null ? "" : "--cert",
            key == null ? "" : "--key",
            skipVerify ? "--insecure-skip-tls-verify" : "",
            serverName == null ? "" : "--server-name")
        .filter(option -> !option.isEmpty())
        .findFirst();
  }

  /** Checks what can be checked without reading a file or asking anybody. */
  public void check(List<URI> urls) {
    settings();
    Optional<URI> open = urls.stream().filter(url -> !"https".equals(url.getScheme())).findFirst();
    if (secured() && open.isPresent()) {
      throw new UsageException(
          tlsOption().orElse("the profile's access section")
              + " requires https:// endpoints, got: "
              + open.get());
    }
  }

  private AccessSettings settings() {
    Tls below = ofProfile.tls();
    try {
      // a certificate and its key, a user and the password, come from one place
      boolean ownCert = cert != null || key != null;
      Tls tls =
          new Tls(
              caCert != null ? caCert : skipVerify ? null : below.caCert(),
              ownCert ? cert : below.cert(),
              ownCert ? key : below.key(),
              skipVerify || (caCert == null && below.skipVerify()),
              serverName != null ? serverName : below.serverName());
      return new AccessSettings(
          tls,
          user != null ? user : ofProfile.user(),
          passwordFile != null ? passwordFile : user != null ? null : ofProfile.passwordFile());
    } catch (IllegalArgumentException e) {
      throw new UsageException("--" + e.getMessage());
    }
  }

  /**
   * Reads all files, and asks for the password if need be, but once.
   *
   * @throws UsageException if a file is of no use, or there is no password
   */
  public Access access(Surroundings surroundings) {
    Access known = read;
    if (known == null) {
      known = read(surroundings);
      read = known;
    }
    return known;
  }

  private Access read(Surroundings surroundings) {
    try {
      return settings().read(name -> password(name, surroundings));
    } catch (AccessException e) {
      throw new UsageException("--" + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          e.getMessage()
              + ", and there is no terminal to prompt for it; use --password-file, or set "
              + PASSWORD
              + " in the environment");
    }
  }

  private static Optional<String> password(String name, Surroundings surroundings) {
    return Optional.ofNullable(surroundings.environment().get(PASSWORD))
        .or(() -> surroundings.prompt().ask("Password for etcd user " + name + ": "));
  }
}
