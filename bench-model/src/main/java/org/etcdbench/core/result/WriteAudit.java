package org.etcdbench.core.result;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking for lost writes. Some writes go to unique keys, which are read back from
 * every member afterwards.
 *
 * @param acknowledged writes that a member confirmed
 * @param unknown writes without a response, which may or may not have been applied
 * @param refused writes that a member rejected
 * @param lost number of acknowledged writes that are missing or wrong, for each affected member
 * @param ghosts refused writes that were applied anyway. That is not a fault: at its quota, for
 *     example, etcd applies a write and then returns an error
 * @param examples some of the lost writes
 * @param asked the members that were checked
 * @param skipped the members that were not checked, in at least one run; null if not recorded
 */
public record WriteAudit(
    long acknowledged,
    long unknown,
    long refused,
    Map<String, Long> lost,
    long ghosts,
    List<String> examples,
    List<String> asked,
    @Nullable List<String> skipped) {
  public WriteAudit {
    lost = Collections.unmodifiableMap(new LinkedHashMap<>(lost));
    examples = List.copyOf(examples);
    asked = List.copyOf(asked);
    skipped = skipped == null ? null : List.copyOf(skipped);
  }

  /** Returns a copy that records which of the cluster's members were not checked. */
  public WriteAudit among(List<String> members) {
    List<String> others =
        members.stream().filter(member -> !asked.contains(member)).distinct().sorted().toList();
    return new WriteAudit(acknowledged, unknown, refused, lost, ghosts, examples, asked, others);
  }

  /** The members that are known to have been skipped. */
  public List<String> notChecked() {
    return skipped == null ? List.of() : skipped;
  }

  /** Whether every member that was checked holds every acknowledged write. */
  public boolean clean() {
    return lost.isEmpty();
  }
}
