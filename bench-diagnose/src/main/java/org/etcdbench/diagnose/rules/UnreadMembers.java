package org.etcdbench.diagnose.rules;

import java.util.List;
import org.etcdbench.core.util.Words;

/**
 * The listed members that were not asked for their status.
 *
 * @param names sorted; not empty
 * @param listed the number of all members
 */
public record UnreadMembers(List<String> names, int listed) {
  /** The number of members that were asked. */
  public int read() {
    return listed - names.size();
  }

  public Conclusions.Gap gap() {
    return new Conclusions.Gap(
        "the status of " + Words.list(names),
        "Add --cluster to etcdctl, or --cluster-members to diagnose.");
  }
}
