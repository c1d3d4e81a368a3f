package org.etcdbench.cli.options;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.access.Tls;
import org.jspecify.annotations.Nullable;

/** Completes access settings from etcdctl's variables, and records which ones it used. */
final class EtcdctlAccess {
  private final EtcdctlVariables variables;
  private final boolean https;
  private final boolean onlyHttps;

  /** The display text of each variable used, by name. Contains no secrets. */
  private final Map<String, String> used = new LinkedHashMap<>();

  private final List<String> ignored = new ArrayList<>();

  EtcdctlAccess(EtcdctlVariables variables, List<URI> urls) {
    this.variables = variables;
    this.https = urls.stream().anyMatch(url -> url.getScheme().equals("https"));
    this.onlyHttps = urls.stream().allMatch(url -> url.getScheme().equals("https"));
    variables.unsupported().forEach(name -> ignored.add(name + " is ignored: it is not supported"));
  }

  /** For a command that ignores the variables. */
  static EtcdctlAccess none() {
    return new EtcdctlAccess(new EtcdctlVariables(Map.of()), List.of());
  }

  /** Fills in missing TLS settings from the variables. */
  Tls complete(Tls given) {
    if (!https) {
      return given;
    }
    use(EtcdctlVariables.INSECURE_TRANSPORT);
    Path caCert = given.caCert();
    boolean skipVerify = given.skipVerify();
    if (caCert == null && !skipVerify) {
      skipVerify = variables.skipVerify() && use(EtcdctlVariables.SKIP_VERIFY).isPresent();
      caCert = skipVerify ? null : file(EtcdctlVariables.CACERT);
    }
    if (given.cert() != null) {
      return new Tls(caCert, given.cert(), given.key(), skipVerify, given.serverName());
    }
    Path cert = file(EtcdctlVariables.CERT);
    Path key = file(EtcdctlVariables.KEY);
    if ((cert == null) != (key == null)) {
      throw new UsageException("ETCDCTL_CERT and ETCDCTL_KEY must be set together");
    }
    return new Tls(caCert, cert, key, skipVerify, given.serverName());
  }

  private @Nullable Path file(String variable) {
    return use(variable).map(Path::of).orElse(null);
  }

  private Optional<String> use(String variable) {
    Optional<String> value = variables.get(variable);
    value.ifPresent(text -> used.put(variable, variable + "=" + text));
    return value;
  }

  /** The user in the variables, unless a password for a TLS cluster would be sent in plain text. */
  Optional<String> user() {
    Optional<String> name = variables.user();
    if (name.isPresent() && !onlyHttps && variables.describeTlsOnly()) {
      ignored.add(
          "ETCDCTL_USER is ignored: the variables describe a cluster with TLS, but an endpoint uses http://");
      return Optional.empty();
    }
    if (name.filter(String::isBlank).isPresent()) {
      throw new UsageException("ETCDCTL_USER must be NAME or NAME:PASSWORD");
    }
    name.ifPresent(user -> used.put(EtcdctlVariables.USER, EtcdctlVariables.USER + "=" + user));
    return name;
  }

  /** This user's password, if the variables have it and it may be sent to these endpoints. */
  Optional<String> password(String user) {
    Optional<String> variable =
        variables.passwordVariable(user).filter(any -> onlyHttps || !variables.describeTlsOnly());
    variable.ifPresent(name -> used.put(EtcdctlVariables.PASSWORD, "the password in " + name));
    return variable.map(variables::password);
  }

  /** Whether the user comes from the variables. */
  boolean usesUser() {
    return used.containsKey(EtcdctlVariables.USER);
  }

  /** Records that the user is not needed. */
  void dropUser() {
    used.remove(EtcdctlVariables.USER);
    used.remove(EtcdctlVariables.PASSWORD);
    ignored.add("ETCDCTL_USER is ignored: authentication is not enabled on the cluster");
  }

  /** The message of an error in a file, which names the option or variable that specified it. */
  String describe(AccessException error) {
    String variable = "ETCDCTL_" + error.option().toUpperCase(Locale.ROOT);
    return error.messageFor(used.containsKey(variable) ? variable : "--" + error.option());
  }

  /** Lines that announce the variables that were used or ignored. */
  List<String> announcement() {
    List<String> lines = new ArrayList<>();
    if (!used.isEmpty()) {
      lines.add("Using " + String.join(", ", used.values()));
    }
    lines.addAll(ignored);
    return lines;
  }
}
