package org.etcdbench.core.result;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.member.MemberEntry;

/**
 * Finds the evidence that two results measured different things, although their fingerprints may be
 * equal. A fingerprint cannot hold it, because what a result does not record matches anything.
 */
public final class SetupDifferences {
  /** Two existing clusters share no member. The values are their members' IDs. */
  public static final String MEMBER_IDS = "member_ids";

  /** The members had other flags or variables. The values are those that only one side had. */
  public static final String SETTINGS = "etcd_settings";

  /** etcd-bench chose two builds of one version. The values are their checksums. */
  public static final String BUILD = "etcd_build";

  /** A path, a URL after its scheme, or a port, which a test may choose anew for each run. */
  private static final Pattern PLACE = Pattern.compile("(?<=[=,:])\\.{0,2}/[^,]*|:\\d+(?=,|$)");

  private static final int SHOWN_CHECKSUM_CHARS = "sha256:".length() + 12;

  /** The number of clusters, each measured once, which shows that a job recreates its cluster. */
  private static final int RECREATED_CLUSTERS = 5;

  private static final SetupDifferences WITHOUT_HISTORY = new SetupDifferences(Map.of());

  /** The parts of a result or its summary that the rules need. */
  private record Setup(
      ProfileSource profile,
      Instant startedAt,
      Instant endedAt,
      Environment environment,
      Collection<String> memberIds) {
    static Setup of(BenchResult of) {
      return new Setup(
          of.profile(), of.startedAt(), of.endedAt(), of.environment(), existingMemberIds(of));
    }

    static Setup of(ResultSummary of) {
      return new Setup(
          of.profile(), of.startedAt(), of.endedAt(), of.environment(), of.memberIds());
    }
  }

  /** A profile and the environment that must match, apart from the etcd version. */
  private record Job(String profile, List<String> where) {
    static Job of(ProfileSource profile, Environment environment) {
      return new Job(
          profile.name(),
          Stream.of(EnvironmentKey.values())
              .filter(key -> key.mustMatch() && key != EnvironmentKey.ETCD_VERSION)
              .map(key -> key.of(environment))
              .toList());
    }
  }

  /** For each job that recreates its cluster, the members that it measured more than once. */
  private final Map<Job, Set<String>> lastingMembers;

  private SetupDifferences(Map<Job, Set<String>> lastingMembers) {
    this.lastingMembers = lastingMembers;
  }

  /**
   * Returns the rules for the results of one folder. If five of them, with one profile and
   * environment, share no member with any other, the job creates its cluster for each run. All its
   * clusters then count as one, except those that the history has more than once.
   *
   * @param history need not contain the results to be compared
   */
  public static SetupDifferences among(Collection<ResultSummary> history) {
    // copies and resumed results are one measurement
    Map<Job, Map<String, Set<String>>> membersByOrigin = new HashMap<>();
    for (ResultSummary result : history) {
      if (!result.memberIds().isEmpty()) {
        membersByOrigin
            .computeIfAbsent(Job.of(result.profile(), result.environment()), job -> new HashMap<>())
            .computeIfAbsent(result.originId(), origin -> new HashSet<>())
            .addAll(result.memberIds());
      }
    }
    Map<Job, Set<String>> lasting = new HashMap<>();
    membersByOrigin.forEach(
        (job, clusters) -> {
          Set<String> repeated = repeated(clusters.values());
          if (clusters.values().stream().filter(ids -> Collections.disjoint(repeated, ids)).count()
              >= RECREATED_CLUSTERS) {
            lasting.put(job, repeated);
          }
        });
    return new SetupDifferences(lasting);
  }

  private static Set<String> repeated(Collection<Set<String>> clusters) {
    Set<String> seen = new HashSet<>();
    Set<String> repeated = new HashSet<>();
    for (Set<String> ids : clusters) {
      ids.stream().filter(seen::contains).forEach(repeated::add);
      seen.addAll(ids);
    }
    return repeated;
  }

  /** The differences of two results on their own, without a history. */
  public static List<Mismatch> between(BenchResult one, BenchResult other) {
    return WITHOUT_HISTORY.of(one, other);
  }

  /** The differences; none for the sides of a pair, which differ on purpose. */
  public List<Mismatch> of(BenchResult one, BenchResult other) {
    return of(Setup.of(one), Setup.of(other));
  }

  /** Like {@link #of(BenchResult, BenchResult)}. */
  public List<Mismatch> of(ResultSummary one, ResultSummary other) {
    return of(Setup.of(one), Setup.of(other));
  }

  private List<Mismatch> of(Setup one, Setup other) {
    if (measuredTogether(one, other)) {
      return List.of();
    }
    return Stream.of(members(one, other), settings(one, other), build(one, other))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Whether the result's cluster is one of those that a job creates for each run. */
  public boolean isRecreated(ResultSummary result) {
    return isRecreated(Setup.of(result));
  }

  private boolean isRecreated(Setup setup) {
    if (lastingMembers.isEmpty() || setup.memberIds().isEmpty()) {
      return false;
    }
    Set<String> lasting = lastingMembers.get(Job.of(setup.profile(), setup.environment()));
    return lasting != null && Collections.disjoint(lasting, setup.memberIds());
  }

  /** Decided by time, because a saved copy of a side has a new ID. */
  private static boolean measuredTogether(Setup one, Setup other) {
    Optional<PairSide> side = one.profile().pairSide();
    Optional<PairSide> otherSide = other.profile().pairSide();
    return side.isPresent()
        && otherSide.isPresent()
        && side.get().index() != otherSide.get().index()
        && one.startedAt().isBefore(other.endedAt())
        && other.startedAt().isBefore(one.endedAt());
  }

  /** The IDs of an existing cluster's members, also of those without an endpoint; else none. */
  public static Set<String> existingMemberIds(BenchResult result) {
    return result.scenarios().stream()
        .filter(row -> result.environment().existingCluster())
        .flatMap(row -> row.runs().stream())
        .map(RunResult::before)
        .flatMap(
            cluster ->
                Stream.concat(
                    cluster.answered().stream().map(MemberStatus::id),
                    cluster.listed().orElse(List.of()).stream().map(MemberEntry::id)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Members that etcd-bench starts get new IDs each time, and an older result may have had those.
   */
  private Optional<Mismatch> members(Setup one, Setup other) {
    if (Stream.of(one, other)
        .flatMap(result -> result.environment().setup().stream())
        .allMatch(MemberSetup::startedByTool)) {
      return Optional.empty();
    }
    Collection<String> ids = one.memberIds();
    Collection<String> otherIds = other.memberIds();
    return ids.isEmpty()
            || otherIds.isEmpty()
            || !Collections.disjoint(ids, otherIds)
            || (isRecreated(one) && isRecreated(other))
        ? Optional.empty()
        : Optional.of(
            new Mismatch(MEMBER_IDS, String.join(", ", ids), String.join(", ", otherIds)));
  }

  private static Optional<Mismatch> settings(Setup one, Setup other) {
    Optional<List<String>> own = one.environment().setup().map(MemberSetup::settings);
    Optional<List<String>> others = other.environment().setup().map(MemberSetup::settings);
    if (own.isEmpty() || others.isEmpty()) {
      return Optional.empty();
    }
    return mismatch(SETTINGS, onlyIn(own.get(), others.get()), onlyIn(others.get(), own.get()));
  }

  private static String onlyIn(List<String> settings, List<String> others) {
    List<String> known = others.stream().map(SetupDifferences::withoutPlaces).toList();
    List<String> own =
        settings.stream().filter(setting -> !known.contains(withoutPlaces(setting))).toList();
    return own.isEmpty() ? EnvironmentKey.NONE : String.join(" ", own);
  }

  private static String withoutPlaces(String setting) {
    return PLACE.matcher(setting).replaceAll("");
  }

  /** Builds of different versions are told apart by the fingerprint. */
  private static Optional<Mismatch> build(Setup one, Setup other) {
    Optional<String> own = chosenBuild(one);
    Optional<String> others = chosenBuild(other);
    return own.isPresent()
            && others.isPresent()
            && one.environment().etcdVersion().equals(other.environment().etcdVersion())
        ? mismatch(BUILD, own.get(), others.get())
        : Optional.empty();
  }

  private static Optional<String> chosenBuild(Setup result) {
    return result
        .environment()
        .setup()
        .map(MemberSetup::chosenBuild)
        .map(sum -> sum.substring(0, Math.min(sum.length(), SHOWN_CHECKSUM_CHARS)));
  }

  private static Optional<Mismatch> mismatch(String name, String value, String other) {
    return value.equals(other) ? Optional.empty() : Optional.of(new Mismatch(name, value, other));
  }
}
