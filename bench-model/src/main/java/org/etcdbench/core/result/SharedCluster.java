package org.etcdbench.core.result;

/**
 * A run's position on a managed cluster that consecutive runs reuse, and whose state they inherit.
 *
 * @param cluster the 1-based cluster number within the result
 * @param place the 1-based position; only the first run had fresh members
 */
public record SharedCluster(int cluster, int place) {
  /** Suffix of the environment's cluster description when runs shared clusters. */
  public static final String TOLD = ", shared by the tests of a repetition";

  public SharedCluster {
    if (cluster < 1 || place < 1) {
      throw new IllegalArgumentException(
          "cluster and place must be >= 1, got: " + cluster + ", " + place);
    }
  }
}
