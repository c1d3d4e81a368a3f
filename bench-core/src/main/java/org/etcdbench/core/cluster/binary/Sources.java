package org.etcdbench.core.cluster.binary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Places that an etcd binary may come from, in the order in which they are asked. */
record Sources(List<EtcdSource> inOrder) {

  Sources {
    inOrder = List.copyOf(inOrder);
  }

  /**
   * The binary of the first that has one; empty if none has.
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

  /** The newest binary of all, of equal ones the first; empty if there is none. */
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
