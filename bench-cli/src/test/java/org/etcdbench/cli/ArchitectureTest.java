package org.etcdbench.cli;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.ProductClasses.CLASSES;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.testing.tier.LintRules;
import org.junit.jupiter.api.Test;

/** The two rules of {@code docs/design/architecture.md}. */
@LintRules
class ArchitectureTest {
  private static final Map<String, Set<String>> USES =
      Map.of(
          "model", Set.of(),
          "cluster", Set.of("model"),
          "core", Set.of("model", "cluster"),
          "report", Set.of("model"),
          "api", Set.of("model", "cluster", "core", "report"),
          "diagnose", Set.of("model", "cluster", "core", "report"),
          "import", Set.of("model", "report"),
          "cli", Set.of("model", "cluster", "core", "report", "api", "diagnose", "import"));

  /** Maven provides a module from its build directory, or from the local repository. */
  private static final Pattern MODULE = Pattern.compile(".*/bench-([a-z]+)/");

  @Test
  void eachModuleUsesExactlyThoseThatTheDesignNames() {
    Map<String, Set<String>> uses =
        CLASSES.stream()
            .collect(
                Collectors.groupingBy(
                    ArchitectureTest::moduleOf,
                    Collectors.flatMapping(
                        ArchitectureTest::otherModulesUsedBy, Collectors.toSet())));

    assertThat(uses).isEqualTo(USES);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("org.etcdbench.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  private static Stream<String> otherModulesUsedBy(JavaClass type) {
    String own = moduleOf(type);
    return type.getDirectDependenciesFromSelf().stream()
        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
        .distinct()
        .filter(target -> target.getPackageName().startsWith("org.etcdbench."))
        .map(ArchitectureTest::moduleOf)
        .filter(module -> !module.equals(own));
  }

  private static String moduleOf(JavaClass type) {
    String location = type.getSource().orElseThrow().getUri().toString();
    Matcher module = MODULE.matcher(location);
    assertThat(module.lookingAt()).as(location).isTrue();
    return module.group(1);
  }
}
