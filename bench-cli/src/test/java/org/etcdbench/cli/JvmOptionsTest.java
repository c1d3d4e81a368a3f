package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The JVM silently ignores a compiler command for a class or method that was renamed. */
class JvmOptionsTest {
  private static final List<String> CLASSES = new ArrayList<>();

  @BeforeAll
  static void listClasses() throws IOException {
    ClassPath.from(JvmOptionsTest.class.getClassLoader()).getAllClasses().stream()
        .filter(
            type ->
                !type.getName().startsWith("org.etcdbench.")
                    || !type.url().getPath().matches(".*(/test-classes/|-tests\\.jar!).*"))
        .forEach(type -> CLASSES.add(type.getName()));
    try (ModuleReader base = ModuleFinder.ofSystem().find("java.base").orElseThrow().open()) {
      base.list()
          .filter(name -> name.endsWith(".class"))
          .forEach(name -> CLASSES.add(name.replace(".class", "").replace('/', '.')));
    }
  }

  private static Stream<String> options() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : Repo.list(Repo.root().resolve("config/jvm"))) {
      assertThat(file).content().endsWith("\n");
      lines.addAll(Files.readAllLines(file));
    }
    return lines.stream().filter(line -> !line.isEmpty() && !line.startsWith("#"));
  }

  static Stream<String> methodPatterns() throws IOException {
    return options()
        .filter(option -> option.contains("::"))
        .map(option -> option.split(",", -1)[1]);
  }

  @Test
  void eachLineIsOneOptionThatJavaAndTheLauncherReadAlike() throws IOException {
    assertThat(options()).isNotEmpty().allMatch(line -> line.matches("-[^\\s\"'#\\\\]+"));
  }

  @ParameterizedTest
  @MethodSource("methodPatterns")
  void eachCompilerCommandMatchesAMethod(String pattern) {
    assertThat(exists(pattern)).isTrue();
  }

  @Test
  void aMisspelledClassOrMethodMatchesNothing() {
    assertThat(exists("org.etcdbench.core.driver.LeanConnections::*")).isFalse();
    assertThat(exists("org.etcdbench.core.driver.LeanConnection::submits")).isFalse();
  }

  private static boolean exists(String pattern) {
    String[] parts = pattern.split("::", -1);
    return CLASSES.stream()
        .filter(type -> matches(parts[0], type))
        .flatMap(JvmOptionsTest::methodsOf)
        .anyMatch(method -> matches(parts[1], method));
  }

  private static boolean matches(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : name.equals(pattern);
  }

  private static Stream<String> methodsOf(String type) {
    try {
      return Stream.of(
              Class.forName(type, false, JvmOptionsTest.class.getClassLoader())
                  .getDeclaredMethods())
          .map(Method::getName);
    } catch (ClassNotFoundException | LinkageError e) {
      // a class that needs a missing optional dependency never runs
      return Stream.empty();
    }
  }
}
