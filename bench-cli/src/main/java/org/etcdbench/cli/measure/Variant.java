package org.etcdbench.cli.measure;

import java.util.List;
import java.util.Objects;
import org.etcdbench.cli.options.EtcdOptions;

/**
 * One configuration in an interleaved comparison.
 *
 * @param suffix the suffix of the result directory; empty if there is only one variant
 * @param overrides profile overrides, in {@code -p} syntax
 */
record Variant(String suffix, List<String> overrides, EtcdOptions etcd) {
  Variant {
    Objects.requireNonNull(suffix, "suffix is null");
    Objects.requireNonNull(etcd, "etcd is null");
    overrides = List.copyOf(overrides);
  }
}
