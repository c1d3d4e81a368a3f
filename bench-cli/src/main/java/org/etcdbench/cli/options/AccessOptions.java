package org.etcdbench.cli.options;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.access.Tls;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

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

  @Spec private CommandSpec command;

  private AccessSettings ofProfile = AccessSettings.NONE;
  private @Nullable Access read;

  /** Uses the profile's settings as defaults for options that were not given. */
  public void fallBackOn(AccessSettings profile) {
    ofProfile = profile;
  }

  /** Whether any TLS setting is present. Endpoints without a scheme then use https. */
  public boolean secured() {
    return tlsOption().isPresent() || !ofProfile.tls().equals(Tls.DEFAULT);
  }

  /** Parses endpoints. One without a scheme uses https if an option or a variable asks for TLS. */
  public List<URI> urls(List<String> endpoints, Surroundings surroundings) {
    EtcdctlVariables variables = new EtcdctlVariables(surroundings.environment());
    return endpoints.stream()
        .map(text -> ClientUrls.parse(text, secured() || variables.secures(text.strip())))
        .toList();
  }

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

  /** Validates the options without reading files or prompting. */
  public void check(List<URI> urls) {
    settings(EtcdctlAccess.none());
    requireHttps(urls);
  }

  private void requireHttps(List<URI> urls) {
    Optional<URI> open = urls.stream().filter(url -> !"https".equals(url.getScheme())).findFirst();
    if (secured() && open.isPresent()) {
      throw new UsageException(
          tlsOption().orElse("the profile's access section")
              + " requires https:// endpoints, got: "
              + open.get());
    }
  }

  /** Options override the profile, which overrides etcdctl's variables. */
  private AccessSettings settings(EtcdctlAccess etcdctl) {
    Tls below = ofProfile.tls();
    try {
      // take the certificate and key from the same source, and likewise the user and password
      boolean ownCert = cert != null || key != null;
      Tls tls =
          new Tls(
              caCert != null ? caCert : skipVerify ? null : below.caCert(),
              ownCert ? cert : below.cert(),
              ownCert ? key : below.key(),
              skipVerify || (caCert == null && below.skipVerify()),
              serverName != null ? serverName : below.serverName());
      String name = user != null ? user : ofProfile.user();
      return new AccessSettings(
          etcdctl.complete(tls),
          name != null ? name : etcdctl.user().orElse(null),
          passwordFile != null ? passwordFile : user != null ? null : ofProfile.passwordFile());
    } catch (IllegalArgumentException e) {
      throw new UsageException("--" + e.getMessage());
    }
  }

  /**
   * Loads the credentials, prompting for the password if needed. The result is cached.
   *
   * @throws UsageException if a file is invalid or the password is missing
   */
  public Access access(Surroundings surroundings) {
    Access known = read;
    if (known == null) {
      known = read(EtcdctlAccess.none(), surroundings);
      read = known;
    }
    return known;
  }

  /**
   * Loads the credentials for the endpoints, with etcdctl's variables as defaults. Announces once
   * which variables were used.
   */
  public Access access(List<URI> urls, Surroundings surroundings) {
    requireHttps(urls);
    if (read != null) {
      return read;
    }
    EtcdctlAccess etcdctl =
        new EtcdctlAccess(new EtcdctlVariables(surroundings.environment()), urls);
    Access access = read(etcdctl, surroundings);
    // like etcdctl, ignore ETCDCTL_USER if the cluster has authentication disabled
    if (etcdctl.usesUser() && authDisabled(urls, access, surroundings)) {
      etcdctl.dropUser();
      access = new Access(access.tls(), null);
    }
    etcdctl.announcement().forEach(Messages.of(command)::notice);
    read = access;
    return access;
  }

  private static boolean authDisabled(List<URI> urls, Access access, Surroundings surroundings) {
    try {
      return Operator.authDisabled(urls, access, surroundings.time());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private Access read(EtcdctlAccess etcdctl, Surroundings surroundings) {
    try {
      return settings(etcdctl).read(name -> password(name, etcdctl, surroundings));
    } catch (AccessException e) {
      throw new UsageException(etcdctl.describe(e));
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          e.getMessage()
              + ", and there is no terminal to prompt for it; use --password-file, or set "
              + (etcdctl.usesUser() ? EtcdctlVariables.PASSWORD : PASSWORD)
              + " in the environment");
    }
  }

  /** Prefers etcdctl's password only if the user name also came from etcdctl's variables. */
  private static Optional<String> password(
      String name, EtcdctlAccess etcdctl, Surroundings surroundings) {
    Optional<String> own = Optional.ofNullable(surroundings.environment().get(PASSWORD));
    Optional<String> set =
        etcdctl.usesUser()
            ? etcdctl.password(name).or(() -> own)
            : own.or(() -> etcdctl.password(name));
    return set.or(() -> surroundings.prompt().ask("Password for etcd user " + name + ": "));
  }
}
