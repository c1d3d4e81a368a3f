package org.etcdbench.cluster.binary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The sources of etcd binaries, in search order. */
record Sources(List<EtcdSource> inOrder) {

  Sources {
    inOrder = List.copyOf(inOrder);
  }

  /**
   * Returns the first matching binary, if any.
   *
   * @param reasons gets a line for each source that had none
   */
  Optional<EtcdBinary> first(VersionPrefix wanted, List<String> reasons)
      throws EtcdNotFoundException, InterruptedException {
    for (EtcdSource source : inOrder) {
      try {
        return Optional.of(source.find(wanted));
      } catch (UnavailableException e) {
        reasons.add(source.name() + ": " + e.reason());
      }
    }
    return Optional.empty();
  }

  /** Returns the newest matching binary, if any. The earlier source wins a tie. */
  Optional<EtcdBinary> newest(VersionPrefix wanted)
      throws EtcdNotFoundException, InterruptedException {
    List<EtcdBinary> found = new ArrayList<>();
    for (EtcdSource source : inOrder) {
      new Sources(List.of(source)).first(wanted, new ArrayList<>()).ifPresent(found::add);
    }
    return found.stream().sorted(Comparator.comparing(Sources::version).reversed()).findFirst();
  }

  private static EtcdVersion version(EtcdBinary binary) {
    return EtcdVersion.parse(binary.version()).orElseThrow();
  }
}
