package org.etcdbench.core.cluster.binary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds etcd when no version is specified. Tries every source for the default version before
 * falling back, so that results do not depend on what happens to be installed.
 */
final class DefaultSearch {
  private static final VersionPrefix WANTED = new VersionPrefix(EtcdBinaries.DEFAULT_VERSION);

  private final Sources here;
  private final Sources remote;
  private final FailedFetch failed;

  /**
   * Creates a search.
   *
   * @param here local sources
   * @param remote sources that download
   */
  DefaultSearch(Sources here, Sources remote, FailedFetch failed) {
    this.here = here;
    this.remote = remote;
    this.failed = failed;
  }

  /**
   * Prefers the default version, then the newest maintained one, then any.
   *
   * @param reasons gets a line for each source that does not have the default version
   */
  Optional<EtcdBinary> find(List<String> reasons)
      throws EtcdNotFoundException, InterruptedException {
    Optional<EtcdBinary> exact = here.first(WANTED, reasons);
    if (exact.isPresent()) {
      return exact;
    }
    Optional<EtcdBinary> maintained = here.newest(VersionPrefix.MAINTAINED);
    Optional<EtcdBinary> other =
        maintained.isPresent() ? maintained : here.newest(VersionPrefix.ANY);
    Optional<String> failure = failed.recent();
    if (other.isPresent() && failure.isPresent()) {
      return instead(other, failure.get());
    }
    List<String> fetching = new ArrayList<>();
    Optional<EtcdBinary> fetched = remote.first(WANTED, fetching);
    if (fetched.isPresent()) {
      failed.forget();
      return fetched;
    }
    reasons.addAll(fetching);
    String why = failed.now(String.join("; ", fetching));
    return maintained.isPresent() ? instead(maintained, why) : instead(fetchOther(other), why);
  }

  /** Prefers downloading a maintained version, then the old local binary, then any download. */
  private Optional<EtcdBinary> fetchOther(Optional<EtcdBinary> old)
      throws EtcdNotFoundException, InterruptedException {
    Optional<EtcdBinary> fetched = remote.first(VersionPrefix.MAINTAINED, new ArrayList<>());
    if (fetched.isPresent() || old.isPresent()) {
      return fetched.isPresent() ? fetched : old;
    }
    return remote.first(VersionPrefix.ANY, new ArrayList<>());
  }

  private static Optional<EtcdBinary> instead(Optional<EtcdBinary> other, String why) {
    return other.map(
        binary ->
            new EtcdBinary(
                binary.path(),
                binary.version(),
                binary.origin() + ", instead of " + WANTED.text(),
                "using etcd "
                    + binary.version()
                    + " instead of "
                    + WANTED.text()
                    + ", which "
                    + why));
  }
}
