package org.etcdbench.cluster.binary;

/** One place that an etcd binary may come from. */
sealed interface EtcdSource
    permits ExplicitSource, SearchPathSource, CacheSource, DistributionSource, ReleaseSource {

  /** Returns the source's label in error messages. */
  String name();

  /**
   * Finds or downloads a binary.
   *
   * @throws UnavailableException if there is none, and the next source should be tried
   * @throws EtcdNotFoundException if the user's explicit choice is invalid, which ends the search
   */
  EtcdBinary find(VersionPrefix wanted)
      throws UnavailableException, EtcdNotFoundException, InterruptedException;
}
