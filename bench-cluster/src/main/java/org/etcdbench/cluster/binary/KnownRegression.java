package org.etcdbench.cluster.binary;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Releases that are slower because of a bug. A search avoids them unless the user names one. */
@SuppressWarnings("ImmutableEnumChecker") // EtcdVersion is immutable
enum KnownRegression {
  COMPACTION(
      new EtcdVersion(3, 5, 16, ""),
      new EtcdVersion(3, 5, 19, ""),
      "delays requests during a compaction (etcd#19406)"),
  REPLICATION(
      new EtcdVersion(3, 7, 0, "-rc.0"),
      new EtcdVersion(3, 7, 3, ""),
      "sends entries to followers in reverse order, and so has to repeat them (etcd#22607)");

  private final EtcdVersion first;
  private final EtcdVersion fixed;
  private final String effect;

  KnownRegression(EtcdVersion first, EtcdVersion fixed, String effect) {
    this.first = first;
    this.fixed = fixed;
    this.effect = effect;
  }

  /** The regressions that can change a measurement. */
  static Set<KnownRegression> relevant(boolean compacts) {
    return compacts ? Set.of(COMPACTION, REPLICATION) : Set.of(REPLICATION);
  }

  /** The regression that a version has, if any. */
  static Optional<KnownRegression> of(EtcdVersion version) {
    return Stream.of(values())
        .filter(one -> version.compareTo(one.first) >= 0 && version.compareTo(one.fixed) < 0)
        .findFirst();
  }

  /** The release to download in place of an affected one, from the same minor version. */
  String replacement() {
    return switch (this) {
      case COMPACTION -> EtcdBinaries.COMPACTING_VERSION;
      case REPLICATION -> "3.7.5";
    };
  }

  /** The fault of an affected release, as the predicate of a sentence. */
  String effect() {
    return effect;
  }
}
