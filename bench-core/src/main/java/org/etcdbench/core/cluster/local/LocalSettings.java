package org.etcdbench.core.cluster.local;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.DatabaseQuota;
import org.etcdbench.core.scenario.EtcdArgs;
import org.etcdbench.core.scenario.MemberMachine;
import org.jspecify.annotations.Nullable;

/**
 * What members of ours are made of.
 *
 * @param etcd the etcd binary
 * @param origin how the binary was found, for the result
 * @param args further arguments for every member
 * @param workRoot under which data and logs are kept while members run
 * @param failedLogs where the logs of members stay that did not get ready
 * @param security how members are secured; null if everybody is let in
 * @param machine what each member gets of this machine
 */
public record LocalSettings(
    Path etcd,
    String origin,
    List<String> args,
    Path workRoot,
    Path failedLogs,
    @Nullable LocalSecurity security,
    MemberMachine machine) {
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
  }

  /** Members that share this machine as it is. */
  public LocalSettings(
      Path etcd,
      String origin,
      List<String> args,
      Path workRoot,
      Path failedLogs,
      @Nullable LocalSecurity security) {
    this(etcd, origin, args, workRoot, failedLogs, security, MemberMachine.SHARED);
  }

  /** Members that let everybody in. */
  public LocalSettings(
      Path etcd, String origin, List<String> args, Path workRoot, Path failedLogs) {
    this(etcd, origin, args, workRoot, failedLogs, null);
  }

  /** How members are secured; empty if everybody is let in. */
  public Optional<LocalSecurity> secured() {
    return Optional.ofNullable(security);
  }

  /** The same with the files that secure members in this directory. */
  LocalSettings securedIn(Path directory) {
    LocalSecurity moved =
        security == null ? null : new LocalSecurity(security.tls(), security.auth(), directory);
    return new LocalSettings(etcd, origin, args, workRoot, failedLogs, moved, machine);
  }

  /** The members' quota; empty if an argument says it in a form that we do not know. */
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
