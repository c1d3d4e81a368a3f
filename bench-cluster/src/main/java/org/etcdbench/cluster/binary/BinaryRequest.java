package org.etcdbench.cluster.binary;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Specifies which etcd binary to use.
 *
 * @param explicitPath the value of {@code --etcd}; null if not given
 * @param version the value of {@code --etcd-version}: {@code 3.5} for any 3.5.x, or an exact
 *     version; empty to prefer {@link EtcdBinaries#DEFAULT_VERSION} but accept any
 */
public record BinaryRequest(@Nullable Path explicitPath, String version) {

  /**
   * Validates the version.
   *
   * @throws IllegalArgumentException if the version is malformed
   */
  public BinaryRequest {
    VersionPrefix.parse(version);
  }

  VersionPrefix wanted() {
    return VersionPrefix.parse(version);
  }
}
