package org.etcdbench.report.view.detail;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.DefaultComparison;
import org.etcdbench.report.compare.ValueLabels;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;

/** The compared rows that the sections of a report are built from. */
public final class ReportContext {
  /** The reports of a result are written one after another, and share this work. */
  private static volatile SoftReference<Latest> latest = new SoftReference<>(null);

  private record Latest(BenchResult result, ReportContext context) {}

  private final Comparison comparison;
  private final Summary summary;

  /** Built on demand, because a first screen needs only the summary. */
  private final Supplier<Index> index = Suppliers.memoize(this::buildIndex);

  /** Rows are keyed by identity, because {@code equals} would compare all runs. */
  private record Index(
      List<Group> groups, IdentityHashMap<Row, TestRow> tests, Set<Row> withOwnQuota) {}

  /**
   * The rows of one test, which differ only in the compared key.
   *
   * @param label the short name that {@code --rows} matches
   * @param name the name in words, as in the summary
   * @param rows the rows, baseline first
   * @param pairs each other row paired with the baseline
   */
  public record Group(String label, String name, List<Row> rows, List<Pair> pairs) {}

  private ReportContext(Comparison comparison, Summary summary) {
    this.comparison = comparison;
    this.summary = summary;
  }

  private Index buildIndex() {
    List<Group> built = new ArrayList<>();
    IdentityHashMap<Row, TestRow> tests = new IdentityHashMap<>();
    Set<Row> withOwnQuota = Sets.newIdentityHashSet();
    for (RowGroup group : RowGroup.of(comparison)) {
      // the summary has a test for each group
      TestRow test = summary.tests().get(built.size());
      built.add(new Group(group.label(), name(test), group.rows(), group.pairs()));
      group.rows().forEach(row -> tests.put(row, test));
      if (test.partlyThrottled()) {
        group.rows().stream()
            .filter(row -> test.of(row.value()).filter(Figures::throttled).isPresent())
            .forEach(withOwnQuota::add);
      }
    }
    return new Index(List.copyOf(built), tests, withOwnQuota);
  }

  /** Compares the rows of a result by its default key. */
  @SuppressWarnings("ReferenceEquality") // equals() would compare all runs
  public static ReportContext of(BenchResult result) {
    Latest known = latest.get();
    if (known != null && known.result() == result) {
      return known.context();
    }
    Comparison comparison = DefaultComparison.of(result);
    ReportContext context =
        of(comparison, Summary.of(result, comparison, result.profile().objectives()));
    latest = new SoftReference<>(new Latest(result, context));
    return context;
  }

  public static ReportContext of(Comparison comparison, Summary summary) {
    return new ReportContext(comparison, summary);
  }

  public Comparison comparison() {
    return comparison;
  }

  public Summary summary() {
    return summary;
  }

  /** The tests, in the comparison's order. */
  public List<Group> groups() {
    return index.get().groups();
  }

  /** Every table and chart below the first screen uses this name, so it spells out the marks. */
  private static String name(TestRow test) {
    boolean throttled = test.marks().contains(Mark.THROTTLED) && !test.partlyThrottled();
    return test.label()
        + (throttled ? " (latency throttled)" : "")
        + (test.marks().contains(Mark.SHARED_CPUS) ? " (shared CPUs)" : "");
  }

  /** Names a row by its test and its value of the compared key. */
  String name(Group group, Row row) {
    return group.name()
        + ": "
        + value(row)
        + (hasOwnQuota(row) ? " (throttled)" : "")
        + (row.unusable() ? " (invalid)" : "");
  }

  /** The row's value of the compared key, such as {@code 3 members}. */
  String value(Row row) {
    return ValueLabels.value(comparison.key(), row.value());
  }

  /** The summary's test for a row of this report. */
  TestRow test(Row row) {
    return Objects.requireNonNull(index.get().tests().get(row));
  }

  /** Whether a CPU quota slowed this row, but not all rows of its test. */
  boolean hasOwnQuota(Row row) {
    return index.get().withOwnQuota().contains(row);
  }

  public Stream<Row> rows() {
    return groups().stream().flatMap(group -> group.rows().stream());
  }

  Stream<Pair> pairs() {
    return groups().stream().flatMap(group -> group.pairs().stream());
  }

  /** The user's targets that apply to a row. */
  List<Slo> slos(Row row) {
    return summary.objectives().stream()
        .filter(objective -> !objective.loadReduced())
        .map(Objective::slo)
        .filter(slo -> slo.appliesTo(row.scenario()))
        .toList();
  }

  /** The compared key of a single result's page, which always compares scenarios. */
  public ScenarioKey key() {
    return comparison.key().ofScenario().orElseThrow();
  }

  /** The compared key as a column heading. */
  String keyName() {
    return comparison.key().label().replace('_', ' ');
  }
}
