package org.etcdbench.report.trend;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ResultSummary;

/**
 * The profile and environment of a measurement. Points from different test beds are never compared.
 * The etcd version is not part of a test bed: its effect is of interest, so a new version is
 * reported as an event.
 *
 * @param profile the profile name
 * @param where the environment values that must match
 * @param side the index of the build in each comparison, from 1; empty for results measured alone
 * @param setup names the cluster, settings or build; empty unless results differ only in these
 */
public record TestBed(
    String profile, Map<EnvironmentKey, String> where, OptionalInt side, String setup) {
  public TestBed {
    Objects.requireNonNull(profile, "profile is null");
    where = Map.copyOf(where);
  }

  /** The test bed of a build that was measured together with a reference. */
  static TestBed of(Pairs.Pair pair) {
    TestBed alone = of(pair.build());
    return new TestBed(alone.profile, alone.where, OptionalInt.of(pair.side()), "");
  }

  public static TestBed of(ResultSummary result) {
    Map<EnvironmentKey, String> where = new EnumMap<>(EnvironmentKey.class);
    Arrays.stream(EnvironmentKey.values())
        .filter(TestBed::has)
        .forEach(key -> where.put(key, key.of(result.environment())));
    String profile = result.profile().name();
    String kind = result.kind().name().toLowerCase(Locale.ROOT);
    return new TestBed(
        result.kind() == ResultKind.RUN ? profile : kind + " of " + profile,
        where,
        OptionalInt.empty(),
        "");
  }

  TestBed withSetup(String name) {
    return new TestBed(profile, where, side, name);
  }

  /** Adds the setup, if there is one, to the name of tests. */
  String qualified(String tests) {
    return setup.isEmpty() ? tests : tests + " (" + setup + ")";
  }

  /** Whether a key is part of the test bed. Changes to other keys are reported as events. */
  static boolean has(EnvironmentKey key) {
    return key.mustMatch() && key != EnvironmentKey.ETCD_VERSION;
  }

  /** The cluster type and its security, such as {@code local with TLS}. */
  public String cluster() {
    return value(EnvironmentKey.CLUSTER);
  }

  /** Describes the machine: {@code 8 x Some CPU, 16 GiB, Linux amd64, ext4, Java 17}. */
  public String machine() {
    return Arrays.stream(EnvironmentKey.values())
        .filter(TestBed::has)
        .map(this::words)
        .filter(words -> !words.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private String words(EnvironmentKey key) {
    return switch (key) {
      case CPUS -> value(key) + " x " + named(EnvironmentKey.CPU_MODEL, "CPU");
      case MEMORY -> named(key, "memory");
      case OS -> named(key, "system") + " " + value(EnvironmentKey.ARCH);
      case FILE_SYSTEM -> named(key, "file system");
      case JAVA -> "Java " + value(key);
      case MEMBER_CPUS -> shareOfMembers();
      case PEER_DELAY -> value(key).equals(EnvironmentKey.NONE) ? "" : "peer delay " + value(key);
      // shown with another key, by cluster(), or as events
      case ARCH,
          CPU_MODEL,
          CLUSTER,
          ETCD_VERSION,
          KERNEL,
          JVM,
          JVM_ARGS,
          MEMBERS_FROM,
          TOOL_VERSION ->
          "";
    };
  }

  /** Empty if the members shared all CPUs or were not managed. */
  private String shareOfMembers() {
    String share = value(EnvironmentKey.MEMBER_CPUS);
    return share.equals(MemberCpus.SHARED) || share.equals(EnvironmentKey.UNKNOWN)
        ? ""
        : "member CPU share " + share;
  }

  /** The key's value, or a phrase such as {@code unknown CPU}. */
  private String named(EnvironmentKey key, String what) {
    String value = value(key);
    return value.equals(EnvironmentKey.UNKNOWN) ? value + " " + what : value;
  }

  private String value(EnvironmentKey key) {
    return where.getOrDefault(key, EnvironmentKey.UNKNOWN);
  }

  /** Describes the profile, machine, cluster and setup. */
  public String label() {
    String number = side.orElse(1) == 1 ? "" : " (side " + (side.getAsInt() + 1) + ")";
    return qualified(
        profile
            + (side.isPresent() ? " in pairs" + number : "")
            + " on "
            + machine()
            + ", "
            + cluster());
  }
}
