package org.etcdbench.diagnose.fault;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Groups the logs that share an ID, directly or through other logs. */
public final class RelatedLogs {
  private final List<LoggedIds> logs;
  private final DisjointSets links = new DisjointSets();

  public RelatedLogs(List<LoggedIds> logs) {
    this.logs = logs;
    logs.forEach(log -> links.join(keys(log)));
  }

  /** A default ID links only the files of one pod or host. */
  private static Set<String> keys(LoggedIds log) {
    Set<String> keys = new HashSet<>(log.unique());
    if (log.hasDefaultId()) {
      keys.add("default ID in " + log.name());
    }
    return keys;
  }

  /** Whether IDs show that two logs are from one cluster. */
  public boolean areLinked(LoggedIds one, LoggedIds other) {
    return !one.statesOtherCluster(other)
        && !Collections.disjoint(links.roots(keys(one)), links.roots(keys(other)));
  }

  /**
   * Whether a success in the logs with one name counts for those with the other. Lines that name no
   * writer, such as a client's, count for the logs that they were passed with.
   */
  public boolean countsFor(String name, String otherName) {
    List<LoggedIds> others = withWriter(otherName);
    return withWriter(name).stream()
        .allMatch(one -> others.stream().allMatch(other -> areLinked(one, other)));
  }

  private List<LoggedIds> withWriter(String name) {
    return logs.stream().filter(log -> log.name().equals(name) && !log.own().isEmpty()).toList();
  }
}
