package org.etcdbench.core.diagnosis.internal;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.result.member.SlowMembers;
import org.jspecify.annotations.Nullable;

/** Judges whether the members hold equal data. */
public final class HashRules {
  private static final String COMPARE =
      "Compare them at one revision: etcd-bench cluster hashkv --endpoints URLS";

  private final Map<String, Hash> hashes = new LinkedHashMap<>();
  private final Set<String> failed = new HashSet<>();

  /**
   * A member's response to {@code endpoint hashkv}.
   *
   * @param history null if etcdctl did not print both revisions
   */
  public record Hash(String member, long value, @Nullable Revisions history) {}

  /** The part of the history that a hash covers. Only hashes of the same part are comparable. */
  public record Revisions(long compacted, long last) {}

  HashRules() {}

  public void add(Hash hash) {
    hashes.put(hash.member(), hash);
  }

  /** Records a failed request. That is no fault, because hashing a large database may time out. */
  public void failed(String member) {
    failed.add(member);
  }

  int size() {
    return hashes.size() + failed.size();
  }

  /**
   * Judges the hashes, and the revisions in the members' status.
   *
   * @param voters the number of voters; 0 if it is unknown
   */
  void check(Collection<MemberState> states, long voters, Conclusions found) {
    boolean equal = hashes.values().stream().map(Hash::value).distinct().count() == 1;
    if (hashes.size() > 1 && !equal) {
      // the buckets that are hashed differ between versions
      checkDifferent(states.stream().map(MemberState::version).distinct().count() <= 1, found);
    } else if (hashes.size() > 1 && hashes.size() >= (voters > 0 ? voters : size())) {
      found.fact("The data of " + hashes.size() + " members has the same hash.");
    } else if (voters > 1 || (voters == 0 && size() > 0)) {
      checkRevisions(states, found);
      found.missing(
          "whether the members hold equal data, which only a hash proves",
          failed.isEmpty()
              ? "Add the output of: etcdctl endpoint hashkv --cluster -w json"
              : "Repeat hashkv when all voters are running, with a longer --command-timeout.");
    }
  }

  private void checkDifferent(boolean oneVersion, Conclusions found) {
    List<Hash> all = List.copyOf(hashes.values());
    Revisions history = all.get(0).history();
    if (history == null
        || !oneVersion
        || !all.stream().allMatch(one -> history.equals(one.history()))) {
      found.missing(
          "whether the members hold equal data; their hashes differ, as they also do during writes and upgrades",
          COMPARE);
      return;
    }
    Map<Long, List<String>> byValue =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    Hash::value,
                    LinkedHashMap::new,
                    Collectors.mapping(Hash::member, Collectors.toList())));
    String sentence =
        "At revision %s, the hashes differ: %s."
            .formatted(
                history.last(),
                byValue.entrySet().stream()
                    .map(one -> one.getKey() + " on " + SlowMembers.list(one.getValue()))
                    .collect(Collectors.joining("; ")));
    for (Hash hash : all) {
      // a majority with one hash is taken to be right
      if (2 * all.stream().filter(one -> one.value() == hash.value()).count() <= all.size()) {
        found.add(
            Fault.CORRUPTION
                .shownBy(Source.STATUS.on(hash.member(), Signal.HASHES, byValue.size(), sentence))
                .titled("the members hold different data"));
      }
    }
  }

  /** A status is not read atomically, so revisions are comparable only when nothing is pending. */
  private static void checkRevisions(Collection<MemberState> states, Conclusions found) {
    List<MemberState> known = states.stream().filter(one -> one.revision() != null).toList();
    boolean settled =
        known.stream()
            .allMatch(
                one ->
                    Long.valueOf(known.get(0).raftIndex()).equals(one.appliedIndex())
                        && one.raftIndex() == known.get(0).raftIndex());
    long revisions = known.stream().map(MemberState::revision).distinct().count();
    if (settled && revisions > 1) {
      String each =
          SlowMembers.list(
              known.stream().map(one -> one.revision() + " on " + one.name()).toList());
      found.add(
          Fault.CORRUPTION
              .shownBy(
                  Source.STATUS.onCluster(
                      Signal.REVISIONS,
                      (double) revisions,
                      "After the same entries, the revision is " + each + "."))
              .as(Severity.WARNING)
              .titled("the members may hold different data")
              .advising(COMPARE));
    }
  }
}
