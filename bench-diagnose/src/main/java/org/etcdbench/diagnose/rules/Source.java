package org.etcdbench.diagnose.rules;

/** Where evidence comes from. */
public enum Source {
  LOG,
  /** The status, health and member list, from etcdctl or from the members. */
  STATUS,
  METRICS,
  PROMETHEUS,
  /** fio or etcd-perf. */
  DISK_TEST,
  /** A snapshot, or a copy of a member's database. */
  SNAPSHOT;

  /** Evidence from this source about a member, for an unknown period. */
  public Evidence on(String member, Signal signal, double value, String sentence) {
    return new Evidence(member, null, signal, value, this, sentence);
  }

  /** Evidence from this source that concerns no single member. */
  public Evidence onCluster(Signal signal, double value, String sentence) {
    return new Evidence(null, null, signal, value, this, sentence);
  }
}
