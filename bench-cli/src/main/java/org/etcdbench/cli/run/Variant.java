package org.etcdbench.cli.run;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.etcdbench.cli.options.EtcdOptions;

/**
 * One configuration in an interleaved comparison.
 *
 * @param suffix the suffix of the result directory; empty if there is only one variant
 * @param overrides profile overrides, in {@code -p} syntax
 * @param settings this variant's value of each flag or variable that has several, by name
 */
public record Variant(
    String suffix, List<String> overrides, EtcdOptions etcd, Map<String, String> settings) {
  public Variant {
    Objects.requireNonNull(suffix, "suffix is null");
    Objects.requireNonNull(etcd, "etcd is null");
    overrides = List.copyOf(overrides);
    settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
  }

  Variant(String suffix, List<String> overrides, EtcdOptions etcd) {
    this(suffix, overrides, etcd, Map.of());
  }
}
