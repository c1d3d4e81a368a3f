package org.etcdbench.core.result;

/**
 * The place of a run on a cluster of ours that several runs share, one after the other: it found
 * what those before it had left.
 *
 * @param cluster number of the cluster, from 1: runs of one result with the same number shared it
 * @param place of the run on it, from 1: the first found fresh members
 */
public record SharedCluster(int cluster, int place) {
  /** Ends what an environment says of its cluster where runs shared clusters. */
  public static final String TOLD = ", shared by the tests of a repetition";

  public SharedCluster {
    if (cluster < 1 || place < 1) {
      throw new IllegalArgumentException(
          "cluster and place must be >= 1, got: " + cluster + ", " + place);
    }
  }
}
