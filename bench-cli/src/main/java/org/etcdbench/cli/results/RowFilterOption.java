package org.etcdbench.cli.results;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.options.Options;
import org.etcdbench.report.compare.RowPattern;
import picocli.CommandLine.Option;

/** The {@code --rows} option, which filters tests by label. */
final class RowFilterOption {
  static final String ROWS = "--rows";

  @Option(
      names = ROWS,
      paramLabel = "TEXT",
      description =
          "Include only tests whose label contains this text or matches it as a pattern with * and ?. May be repeated.")
  private List<String> rows = new ArrayList<>();

  /**
   * Returns the label patterns; empty to include all rows.
   *
   * @throws UsageException if a pattern is invalid
   */
  List<RowPattern> patterns() {
    return Options.read(ROWS, () -> rows.stream().map(RowPattern::new).toList());
  }
}
