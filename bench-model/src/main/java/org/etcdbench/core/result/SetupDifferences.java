package org.etcdbench.core.result;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  private SetupDifferences() {}

  /** The differences; none for the sides of a pair, which differ on purpose. */
  public static List<Mismatch> between(BenchResult one, BenchResult other) {
    if (measuredTogether(one, other)) {
      return List.of();
    }
    return Stream.of(members(one, other), settings(one, other), build(one, other))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Decided by time, because a saved copy of a side has a new ID. */
  private static boolean measuredTogether(BenchResult one, BenchResult other) {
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
  private static Optional<Mismatch> members(BenchResult one, BenchResult other) {
    if (Stream.of(one, other)
        .flatMap(result -> result.environment().setup().stream())
        .allMatch(MemberSetup::startedByTool)) {
      return Optional.empty();
    }
    Set<String> ids = existingMemberIds(one);
    Set<String> otherIds = existingMemberIds(other);
    return ids.isEmpty() || otherIds.isEmpty() || !Collections.disjoint(ids, otherIds)
        ? Optional.empty()
        : Optional.of(
            new Mismatch(MEMBER_IDS, String.join(", ", ids), String.join(", ", otherIds)));
  }

  private static Optional<Mismatch> settings(BenchResult one, BenchResult other) {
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
  private static Optional<Mismatch> build(BenchResult one, BenchResult other) {
    Optional<String> own = chosenBuild(one);
    Optional<String> others = chosenBuild(other);
    return own.isPresent()
            && others.isPresent()
            && one.environment().etcdVersion().equals(other.environment().etcdVersion())
        ? mismatch(BUILD, own.get(), others.get())
        : Optional.empty();
  }

  private static Optional<String> chosenBuild(BenchResult result) {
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
