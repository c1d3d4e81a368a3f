package org.etcdbench.report;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceRule;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.tier.LintRules;
import org.etcdbench.report.format.internal.export.DiagnosisJson;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.internal.view.diagnosis.DiagnosisView;
import org.junit.jupiter.api.Test;

/** Enforces one direction: from statistics through decisions and summaries to views and formats. */
@LintRules
class ArchitectureTest {
  private static final String REPORT = "org.etcdbench.report";

  private static final JavaClasses PRODUCTION =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(REPORT);

  private static final List<String> STATISTICS =
      List.of("common.internal", "digits", "stats", "stats.internal", "metric", "metric.internal");

  private static final List<String> DECISIONS =
      List.of(
          "compare.internal.pairing",
          "compare",
          "compare.internal",
          "trend.internal",
          "trend",
          "gate",
          "gate.internal",
          "scaleout.internal",
          "scaleout");

  private static final List<String> SUMMARIES =
      List.of(
          "summary.internal.disturb",
          "summary.internal.logs",
          "summary.internal.run",
          "summary.internal.status",
          "summary.internal.sizing",
          "summary.internal.trend",
          "summary",
          "summary.internal.capacity",
          "summary.internal.sizes",
          "table",
          "internal.scaleout");

  private static final List<String> VIEWS =
      List.of(
          "chart",
          "format.terminal",
          "format.jmh",
          "internal.doc",
          "internal.view.capacity",
          "internal.view.disturb",
          "internal.view.forecast",
          "internal.view.gate",
          "internal.view.logs",
          "internal.view.diagnosis",
          "internal.view.pprof",
          "internal.view.trend",
          "internal.view.summary",
          "internal.view.run",
          "internal.view");

  private static final List<String> FORMATS =
      List.of(
          "text.internal",
          "text",
          "internal.write",
          "internal.json",
          "internal.benchmark",
          "format.internal.export",
          "format",
          "operator",
          "imported.internal",
          "imported");

  /** Every package. Each may use only those before it, so there are no cycles between them. */
  private static final List<String> ORDER =
      Stream.of(STATISTICS, DECISIONS, SUMMARIES, VIEWS, FORMATS).flatMap(List::stream).toList();

  /** The permitted uses of a later package. */
  private static final Set<Use> AGAINST_THE_ORDER =
      Set.of(
          new Use("compare.internal.pairing.ComparedKeys", "compare.ComparedKey"),
          new Use("scaleout.Forecaster", "internal.scaleout.MembershipPlan"),
          new Use("scaleout.Outcome", "internal.scaleout.MembershipPlan"),
          new Use("scaleout.OutcomeRemarks", "internal.scaleout.MembershipPlan"),
          new Use("scaleout.Explanation", "table.PlainTable"),
          new Use("summary.LogTables", "table.PlainTable"),
          new Use("summary.StorageTables", "table.PlainTable"),
          new Use("summary.TestRows", "table.PhaseLine"),
          new Use("summary.internal.trend.TrendFinding", "summary.TrendRow"),
          new Use("summary.internal.trend.TrendFinding", "summary.TrendAnswer"));

  /**
   * These follow the order, but their targets are in subpackages of {@code format}, which itself
   * comes after the views and writers.
   */
  private static final Set<Use> INTO_FORMAT =
      Set.of(
          new Use("internal.view.logs.LogView", "format.terminal.Wrap"),
          new Use("internal.view.run.RowTable", "format.terminal.Wrap"),
          new Use("internal.view.run.RunView", "format.jmh.JmhTable"),
          new Use("internal.view.trend.FindingTable", "format.terminal.Sparkline"),
          new Use("internal.view.trend.TrendHistory", "format.terminal.Sparkline"),
          new Use("internal.write.TerminalTable", "format.terminal.TextGrid"),
          new Use("internal.write.TerminalTable", "format.terminal.Tint"),
          new Use("internal.write.TerminalTable", "format.terminal.Wrap"),
          new Use("internal.write.TerminalWriter", "format.terminal.Tint"),
          new Use("internal.write.TerminalWriter", "format.terminal.Wrap"));

  /** A dependency between two top-level classes, each taken with its nested classes. */
  private record Use(String from, String to) {
    static Use of(Dependency dependency) {
      return new Use(name(dependency.getOriginClass()), name(dependency.getTargetClass()));
    }

    boolean isAgainstTheOrder() {
      return ORDER.indexOf(packageOf(from)) < ORDER.indexOf(packageOf(to));
    }
  }

  private static String name(JavaClass type) {
    return type.getBaseComponentType()
        .getName()
        .replace(REPORT + ".", "")
        .replaceFirst("\\$.*", "");
  }

  private static String packageOf(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.')));
  }

  private static DescribedPredicate<JavaClass> named(String name) {
    return describe(name, type -> name(type).equals(name));
  }

  /** The order alone allows a.x → b → a.y, if a.y comes before b and a.x after it. */
  private static ArchRule noTopLevelCycles() {
    SliceRule rule = slices().matching(REPORT + ".(*)..").should().beFreeOfCycles();
    for (Use use : Sets.union(AGAINST_THE_ORDER, INTO_FORMAT)) {
      rule = rule.ignoreDependency(named(use.from()), named(use.to()));
    }
    return rule;
  }

  private static Stream<Use> uses(JavaClasses classes) {
    return classes.stream()
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(dependency -> dependency.getTargetClass().getPackageName().startsWith(REPORT))
        .map(Use::of)
        .distinct();
  }

  private static Stream<Use> violations(JavaClasses classes) {
    return uses(classes)
        .filter(Use::isAgainstTheOrder)
        .filter(use -> !AGAINST_THE_ORDER.contains(use));
  }

  @Test
  void eachPackageUsesOnlyEarlierOnes() {
    assertThat(violations(PRODUCTION)).isEmpty();
  }

  @Test
  void hasNoCyclesBetweenTopLevelPackages() {
    noTopLevelCycles().check(PRODUCTION);
  }

  @Test
  void placesEveryPackageOnce() {
    assertThat(
            PRODUCTION.stream()
                .filter(type -> !type.getSimpleName().equals("package-info"))
                .map(type -> packageOf(name(type)))
                .distinct())
        .containsExactlyInAnyOrderElementsOf(ORDER);
  }

  @Test
  void needsEveryException() {
    assertThat(uses(PRODUCTION)).containsAll(AGAINST_THE_ORDER).containsAll(INTO_FORMAT);
    assertThat(AGAINST_THE_ORDER).allMatch(Use::isAgainstTheOrder);
  }

  @Test
  void detectsAUseOfALaterPackageEvenIfOtherClassesHaveAnException() {
    JavaClasses offenders =
        new ClassFileImporter().importClasses(org.etcdbench.report.scaleout.Offending.class);

    assertThat(violations(offenders))
        .containsExactly(new Use("scaleout.Offending", "internal.scaleout.MembershipPlan"));
  }

  @Test
  void detectsATopLevelCycleThatFollowsTheOrder() {
    JavaClasses offenders =
        new ClassFileImporter()
            .importClasses(
                org.etcdbench.report.internal.doc.Offending.class,
                Wrap.class,
                DiagnosisJson.class,
                DiagnosisView.class);

    assertThat(violations(offenders)).isEmpty();
    assertThat(noTopLevelCycles().evaluate(offenders).hasViolation()).isTrue();
  }
}
