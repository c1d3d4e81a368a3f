package org.etcdbench.cli.options;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.cli.console.UsageException;

/**
 * The environment variables from which etcdctl takes its connection flags. As in etcdctl, an empty
 * variable is not set.
 */
public final class EtcdctlVariables {
  /** The variable that lists client URLs. */
  public static final String ENDPOINTS = "ETCDCTL_ENDPOINTS";

  /** The option that makes a command use {@link #ENDPOINTS}. */
  public static final String AS_OPTION = "--endpoints \"$" + ENDPOINTS + "\"";

  static final String CACERT = "ETCDCTL_CACERT";
  static final String CERT = "ETCDCTL_CERT";
  static final String KEY = "ETCDCTL_KEY";
  static final String SKIP_VERIFY = "ETCDCTL_INSECURE_SKIP_TLS_VERIFY";
  static final String USER = "ETCDCTL_USER";
  static final String PASSWORD = "ETCDCTL_PASSWORD";
  static final String INSECURE_TRANSPORT = "ETCDCTL_INSECURE_TRANSPORT";
  private static final List<String> UNSUPPORTED =
      List.of("ETCDCTL_AUTH_JWT_TOKEN", "ETCDCTL_DISCOVERY_SRV");

  /** The spellings of Go's strconv.ParseBool. */
  private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");

  private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

  private final Map<String, String> environment;

  public EtcdctlVariables(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  Optional<String> get(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  /** The endpoints as they are written; empty if the variable is not set. */
  public List<String> endpoints() {
    return get(ENDPOINTS).stream()
        .flatMap(list -> Stream.of(list.split(",")))
        .map(String::strip)
        .filter(endpoint -> !endpoint.isEmpty())
        .toList();
  }

  /**
   * Whether the variables select TLS for an endpoint without a scheme. They do not if they describe
   * other endpoints.
   */
  boolean secures(String endpoint) {
    boolean described =
        endpoints().isEmpty()
            || endpoints().contains(endpoint)
            || endpoints().contains("https://" + endpoint);
    return described && asksForTls();
  }

  private boolean asksForTls() {
    return Stream.of(CACERT, CERT, KEY).anyMatch(name -> get(name).isPresent())
        || skipVerify()
        || !flag(INSECURE_TRANSPORT, true);
  }

  /** Whether the variables describe a cluster that is reached only over TLS. */
  boolean describeTlsOnly() {
    return endpoints().isEmpty()
        ? asksForTls()
        : endpoints().stream()
            .allMatch(url -> url.contains("://") ? url.startsWith("https://") : asksForTls());
  }

  boolean skipVerify() {
    return flag(SKIP_VERIFY, false);
  }

  private boolean flag(String name, boolean byDefault) {
    Optional<String> value = get(name);
    if (value.isPresent() && !TRUE.contains(value.get()) && !FALSE.contains(value.get())) {
      throw new UsageException(name + " must be true or false, got: '" + value.get() + "'");
    }
    return value.map(TRUE::contains).orElse(byDefault);
  }

  /** The user's name, without the password that may follow a colon. */
  Optional<String> user() {
    return get(USER).map(user -> user.split(":", 2)[0]);
  }

  /** The variable that holds this user's password; empty if it is for another user, or not set. */
  Optional<String> passwordVariable(String name) {
    if (user().filter(other -> !other.equals(name)).isPresent()) {
      return Optional.empty();
    }
    return get(PASSWORD).isPresent()
        ? Optional.of(PASSWORD)
        : get(USER).filter(user -> user.contains(":")).map(user -> USER);
  }

  /** The password in a variable that {@link #passwordVariable} returned. */
  String password(String variable) {
    String value = get(variable).orElseThrow();
    return variable.equals(USER) ? value.substring(value.indexOf(':') + 1) : value;
  }

  /** The variables that are set and have no equivalent in etcd-bench. */
  List<String> unsupported() {
    return UNSUPPORTED.stream().filter(name -> get(name).isPresent()).toList();
  }
}
