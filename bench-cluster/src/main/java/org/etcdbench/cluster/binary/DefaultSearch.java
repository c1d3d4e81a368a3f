package org.etcdbench.cluster.binary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds etcd when no version is specified. Tries every source for the default version before
 * falling back, so that results do not depend on what happens to be installed.
 *
 * @param wanted the default version
 * @param fallback the preferred substitutes
 * @param here local sources
 * @param remote sources that download
 */
record DefaultSearch(
    VersionPrefix wanted,
    VersionPrefix fallback,
    Sources here,
    Sources remote,
    FailedFetch failed) {
  /**
   * Prefers the default version, then the newest preferred substitute, then any.
   *
   * @param reasons gets a line for each source that does not have the default version
   */
  Optional<EtcdBinary> find(List<String> reasons)
      throws EtcdNotFoundException, InterruptedException {
    Optional<EtcdBinary> exact = here.first(wanted, reasons);
    if (exact.isPresent()) {
      return exact;
    }
    Optional<EtcdBinary> preferred = here.newest(fallback);
    Optional<EtcdBinary> other = preferred.isPresent() ? preferred : here.newest(VersionPrefix.ANY);
    Optional<String> failure = failed.recent();
    if (other.isPresent() && failure.isPresent()) {
      return instead(other, failure.get());
    }
    List<String> fetching = new ArrayList<>();
    Optional<EtcdBinary> fetched = remote.first(wanted, fetching);
    if (fetched.isPresent()) {
      failed.forget();
      return fetched;
    }
    reasons.addAll(fetching);
    String why = failed.now(String.join("; ", fetching));
    return preferred.isPresent() ? instead(preferred, why) : instead(fetchOther(other), why);
  }

  /** Prefers downloading a preferred substitute, then the old local binary, then any download. */
  private Optional<EtcdBinary> fetchOther(Optional<EtcdBinary> old)
      throws EtcdNotFoundException, InterruptedException {
    Optional<EtcdBinary> fetched = remote.first(fallback, new ArrayList<>());
    if (fetched.isPresent() || old.isPresent()) {
      return fetched.isPresent() ? fetched : old;
    }
    return remote.first(VersionPrefix.ANY, new ArrayList<>());
  }

  private Optional<EtcdBinary> instead(Optional<EtcdBinary> other, String why) {
    return other.map(
        binary ->
            new EtcdBinary(
                binary.path(),
                binary.version(),
                binary.origin() + ", instead of " + wanted.text(),
                "using etcd "
                    + binary.version()
                    + " instead of "
                    + wanted.text()
                    + ", which "
                    + why));
  }
}
