package org.etcdbench.cli.measure;

import java.util.List;
import java.util.Objects;
import org.etcdbench.cli.options.EtcdOptions;

/**
 * One of several clusters that take turns in a run.
 *
 * @param suffix tells its result's directory from the others'; empty if there is only one
 * @param overrides of the profile, as {@code -p} has them
 * @param etcd that its members run
 */
record Variant(String suffix, List<String> overrides, EtcdOptions etcd) {
  Variant {
    Objects.requireNonNull(suffix, "suffix is null");
    Objects.requireNonNull(etcd, "etcd is null");
    overrides = List.copyOf(overrides);
  }
}
