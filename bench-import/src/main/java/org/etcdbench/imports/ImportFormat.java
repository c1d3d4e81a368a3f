package org.etcdbench.imports;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The supported input formats. */
public enum ImportFormat {
  /** The text that etcd's own {@code benchmark} prints. */
  BENCHMARK("etcd's benchmark"),
  /** The JSON that {@code benchmark --report-perfdash} writes. */
  PERFDASH("etcd's benchmark (perfdash)"),
  /** A Markdown file with tables. */
  MARKDOWN("a Markdown table"),
  /** A table of comma, semicolon or tab separated values. */
  CSV("a CSV table"),
  /** The summary table of dbtester. */
  DBTESTER("dbtester"),
  /** The text that {@code etcdctl check perf} prints. */
  CHECK_PERF("etcdctl check perf"),
  /** The text that go-ycsb prints. */
  GO_YCSB("go-ycsb"),
  /** The CSV of etcd's {@code tools/rw-heatmaps/rw-benchmark.sh}. */
  RW_HEATMAPS("rw-heatmaps");

  private final String origin;

  ImportFormat(String origin) {
    this.origin = origin;
  }

  /** The name used on the command line. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** A readable description of the format's source. */
  String origin() {
    return origin;
  }

  /** All names, for messages. */
  public static String labels() {
    return Arrays.stream(values()).map(ImportFormat::label).collect(Collectors.joining(", "));
  }

  /**
   * Returns the format with this name.
   *
   * @throws IllegalArgumentException if the name is unknown
   */
  public static ImportFormat parse(String label) {
    return Arrays.stream(values())
        .filter(format -> format.label().equals(label))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown format '" + label + "'; valid formats: " + labels()));
  }
}
