package org.etcdbench.cluster.binary;

import java.util.Optional;

/**
 * The etcd that a run would use, as far as this machine can tell without the network.
 *
 * @param wanted the version that was asked for, or else the default one
 * @param file empty if the run would have to fetch it
 */
public record PlannedBinary(VersionPrefix wanted, Optional<EtcdBinary> file) {

  /** The plan for a binary that is on this machine. */
  public static PlannedBinary of(EtcdBinary file) {
    return new PlannedBinary(new VersionPrefix(file.version()), Optional.of(file));
  }

  /** The full version; empty if only a download can tell. */
  public Optional<String> version() {
    return file.map(EtcdBinary::version)
        .or(() -> Optional.of(wanted).filter(VersionPrefix::isFull).map(VersionPrefix::text));
  }

  /** A sentence that says what a real run would fetch; empty if it would fetch nothing. */
  public Optional<String> download() {
    if (file.isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        wanted.isLatest()
            ? "A real run would look up the latest release of etcd, and download it unless it is cached."
            : "A real run would download etcd " + wanted.text() + ", which is not cached.");
  }
}
