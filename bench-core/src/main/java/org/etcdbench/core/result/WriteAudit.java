package org.etcdbench.core.result;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Whether members kept what they had acknowledged. Some of the writes went to keys that are written
 * once, and all members were asked for these afterwards.
 *
 * @param acknowledged writes that a member had said to be done
 * @param unknown writes without an answer: they may be there or not
 * @param refused writes that a member had said not to be done
 * @param lost acknowledged writes that are not there, or have another value, by the name of the
 *     member that was asked; members that have all are not here
 * @param ghosts refused writes that were applied anyway. That is not a fault: at its quota, for
 *     example, etcd applies a write and then returns an error
 * @param examples some of the lost writes
 * @param asked the members that were asked
 */
public record WriteAudit(
    long acknowledged,
    long unknown,
    long refused,
    Map<String, Long> lost,
    long ghosts,
    List<String> examples,
    List<String> asked) {
  public WriteAudit {
    lost = Collections.unmodifiableMap(new LinkedHashMap<>(lost));
    examples = List.copyOf(examples);
    asked = List.copyOf(asked);
  }

  /** Whether every member that was checked holds every acknowledged write. */
  public boolean clean() {
    return lost.isEmpty();
  }
}
