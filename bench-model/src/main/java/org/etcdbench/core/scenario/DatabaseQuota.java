package org.etcdbench.core.scenario;

import java.util.List;
import java.util.stream.Stream;

/** The quota of managed members. */
public final class DatabaseQuota {
  /** The maximum quota that etcd's documentation recommends. */
  public static final long DEFAULT_BYTES = 8L << 30;

  /** Headroom for the database size tolerance and for the tests' own writes. */
  private static final long HEADROOM_BYTES = 4L << 30;

  private DatabaseQuota() {}

  /** Adds a larger quota if a database needs one, unless the arguments set their own. */
  public static List<String> fit(List<String> etcdArgs, List<Scenario> scenarios) {
    long largest =
        scenarios.stream()
            .flatMap(test -> test.stored().stream())
            .mapToLong(Database::sizeBytes)
            .max()
            .orElse(0);
    long needed = largest + Math.max(HEADROOM_BYTES, largest / 2);
    return needed <= DEFAULT_BYTES || new EtcdArgs(etcdArgs).last("quota-backend-bytes").isPresent()
        ? etcdArgs
        : Stream.concat(etcdArgs.stream(), Stream.of("--quota-backend-bytes=" + needed)).toList();
  }
}
