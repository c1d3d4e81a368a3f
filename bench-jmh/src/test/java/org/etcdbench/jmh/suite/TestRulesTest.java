package org.etcdbench.jmh.suite;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.annotation.Testable;

/**
 * JUnit silently skips a method without a test annotation, and Maven a class with another name.
 * This check is in the last module, where the tests of all modules have been compiled.
 */
@Tag("lint")
class TestRulesTest {
  /** The names that Surefire and Failsafe select, as far as this project uses them. */
  private static final Pattern SELECTED = Pattern.compile(".*(Test|IT)");

  /** Classes that a test runs itself, through JUnit's test kit. */
  private static final Set<String> FIXTURES =
      Set.of(
          "org.etcdbench.junit.BenchExtensionIT$Subject",
          "org.etcdbench.junit.InconclusiveAssertionsTest$ByDefault",
          "org.etcdbench.junit.InconclusiveAssertionsTest$OptedOut",
          "org.etcdbench.junit.UnreadTargetsIT$ByDefault",
          "org.etcdbench.junit.UnreadTargetsIT$OptedOut");

  private static final List<Class<? extends Annotation>> LIFECYCLE =
      List.of(
          BeforeAll.class,
          BeforeParameterizedClassInvocation.class,
          BeforeEach.class,
          AfterEach.class,
          AfterParameterizedClassInvocation.class,
          AfterAll.class);

  @Test
  void everyTestOfEveryModuleCanRun() throws IOException {
    List<Path> modules;
    try (Stream<Path> directories = Files.list(Path.of(".."))) {
      modules =
          directories
              .map(module -> module.resolve("target/test-classes"))
              .filter(Files::isDirectory)
              .toList();
    }
    JavaClasses tests =
        new ClassFileImporter()
            .withImportOption(location -> !location.contains("TestRulesTest$"))
            .importPaths(modules);

    assertThat(neverRun(tests))
        .extracting(JavaMethod::getFullName)
        .as("methods that lack a test annotation, or whose modifiers or class JUnit ignores")
        .isEmpty();
  }

  @Test
  void findsEachWayInWhichATestIsSkipped() {
    assertThat(neverRun(new ClassFileImporter().importClasses(SampleTest.class)))
        .extracting(JavaMethod::getName)
        .containsExactlyInAnyOrder("forgotten", "onlyArguments", "inAClassThatIsNotSelected");
  }

  private static List<JavaMethod> neverRun(JavaClasses classes) {
    return classes.stream()
        .filter(type -> !FIXTURES.contains(type.getName()))
        .flatMap(type -> type.getMethods().stream())
        .filter(method -> isTest(method) ? !canRun(method) : lacksAnnotation(method))
        .toList();
  }

  private static boolean isTest(JavaMethod method) {
    return method.isMetaAnnotatedWith(Testable.class);
  }

  private static boolean canRun(JavaMethod test) {
    return !test.getModifiers().contains(JavaModifier.PRIVATE)
        && !test.getModifiers().contains(JavaModifier.STATIC)
        && (isVoid(test) || test.isAnnotatedWith(TestFactory.class))
        && isSelected(test.getOwner());
  }

  private static boolean isSelected(JavaClass type) {
    if (type.getModifiers().contains(JavaModifier.ABSTRACT)) {
      return type.getSubclasses().stream().anyMatch(TestRulesTest::isSelected);
    }
    return type.isTopLevelClass()
        ? SELECTED.matcher(type.getSimpleName()).matches()
        : type.isInnerClass() && type.isAnnotatedWith(Nested.class);
  }

  /** Whether a method of a test class looks like a test, and nothing calls it. */
  private static boolean lacksAnnotation(JavaMethod method) {
    JavaClass owner = method.getOwner();
    boolean inTestClass =
        SELECTED.matcher(owner.getSimpleName()).matches()
            || owner.getMethods().stream().anyMatch(TestRulesTest::isTest);
    return inTestClass
        && isVoid(method)
        && !method.getModifiers().contains(JavaModifier.SYNTHETIC)
        && !method.getName().equals("main")
        && LIFECYCLE.stream().noneMatch(method::isAnnotatedWith)
        && method.getAccessesToSelf().isEmpty()
        && !overrides(method);
  }

  private static boolean overrides(JavaMethod method) {
    return method.getOwner().getAllMethods().stream()
        .anyMatch(
            other ->
                other.getName().equals(method.getName())
                    && !other.getOwner().equals(method.getOwner()));
  }

  private static boolean isVoid(JavaMethod method) {
    return method.getRawReturnType().isEquivalentTo(void.class);
  }

  static class SampleTest {
    @BeforeEach
    void setUp() {
      helper();
    }

    void helper() {}

    void forgotten() {}

    @ValueSource(ints = 1)
    void onlyArguments(int unused) {}

    @Test
    void inAClassThatIsNotSelected() {}
  }
}
