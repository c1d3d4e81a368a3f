package org.etcdbench.runner;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.core.scenario.Quantities;

/**
 * The location and size limit of the database cache.
 *
 * @param limitBytes the maximum size after a run
 */
record DatabaseCacheSettings(Path directory, long limitBytes) {
  static final String VARIABLE = "ETCD_BENCH_DB_CACHE";

  /** Holds the three default sizes of the storage profile for two etcd versions. */
  private static final long DEFAULT_LIMIT_BYTES = 8L << 30;

  /** Empty if the members of this site are filled through the API. */
  static Optional<DatabaseCacheSettings> of(Site site, Map<String, String> environment) {
    String text = environment.getOrDefault(VARIABLE, "").strip();
    if (site.processEtcd().isEmpty() || text.equalsIgnoreCase("off")) {
      return Optional.empty();
    }
    OptionalLong limit =
        text.isEmpty() ? OptionalLong.of(DEFAULT_LIMIT_BYTES) : Quantities.bytes(text);
    if (limit.isEmpty() || limit.getAsLong() < 0) {
      throw new RunRefusedException(
          VARIABLE + " must be a size like 8GiB, or off, got: '" + text + "'");
    }
    return Optional.of(
        new DatabaseCacheSettings(
            EtcdBinaries.defaultCacheDir(environment).resolve("databases"), limit.getAsLong()));
  }
}
