package org.etcdbench.cluster.local;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.DatabaseQuota;
import org.etcdbench.core.scenario.EtcdArgs;
import org.etcdbench.core.scenario.MemberMachine;
import org.jspecify.annotations.Nullable;

/**
 * Settings for local managed members.
 *
 * @param origin how the binary was found, for the result
 * @param args extra arguments for every member
 * @param workRoot the parent directory for data and logs
 * @param failedLogs where to save the logs of members that fail to start
 * @param security null for no TLS or authentication
 * @param machine each member's share of this machine
 * @param env extra environment variables of every member
 */
public record LocalSettings(
    Path etcd,
    String origin,
    List<String> args,
    Path workRoot,
    Path failedLogs,
    @Nullable LocalSecurity security,
    MemberMachine machine,
    Map<String, String> env) {
  static final String QUOTA_OPTION = "--quota-backend-bytes=";

  private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,17}");

  static final long DEFAULT_QUOTA_BYTES = DatabaseQuota.DEFAULT_BYTES;

  public LocalSettings {
    Objects.requireNonNull(etcd, "etcd is null");
    Objects.requireNonNull(origin, "origin is null");
    Objects.requireNonNull(workRoot, "workRoot is null");
    Objects.requireNonNull(failedLogs, "failedLogs is null");
    Objects.requireNonNull(machine, "machine is null");
    args = List.copyOf(args);
    env = Map.copyOf(env);
  }

  /** Returns the security settings; empty without TLS or authentication. */
  public Optional<LocalSecurity> secured() {
    return Optional.ofNullable(security);
  }

  /** Returns a copy that keeps its security files in this directory. */
  LocalSettings securedIn(Path directory) {
    LocalSecurity moved =
        security == null ? null : new LocalSecurity(security.tls(), security.auth(), directory);
    return new LocalSettings(etcd, origin, args, workRoot, failedLogs, moved, machine, env);
  }

  /**
   * Returns a copy whose members do not sync their writes, unless the user decided that. Releases
   * without this setting ignore its variable, whereas they would refuse its flag.
   */
  LocalSettings withoutSyncs() {
    if (new EtcdArgs(args).last("unsafe-no-fsync").isPresent()) {
      return this;
    }
    Map<String, String> more = new HashMap<>(env);
    more.putIfAbsent("ETCD_UNSAFE_NO_FSYNC", "true");
    return new LocalSettings(etcd, origin, args, workRoot, failedLogs, security, machine, more);
  }

  /** Returns the members' quota; empty if its argument has an unsupported format. */
  OptionalLong quotaBytes() {
    return quotaBytes(args);
  }

  /** The quota of managed members that get these further arguments. */
  public static OptionalLong quotaBytes(List<String> args) {
    String last =
        new EtcdArgs(args).last("quota-backend-bytes").orElse(Long.toString(DEFAULT_QUOTA_BYTES));
    return NUMBER.matcher(last).matches()
        ? OptionalLong.of(Long.parseLong(last))
        : OptionalLong.empty();
  }
}
