package org.etcdbench.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Programs written against a module go on working, by the list in {@code config/api}. */
public abstract class PublicApiContract {
  private final String module;
  private final List<Class<?>> classes;

  protected PublicApiContract(String module) throws IOException {
    this.module = module;
    this.classes = Signatures.publicClasses(Path.of("target", "classes"));
  }

  @Test
  void hasAllThatWasReleasedAndListsWhatIsNew() throws IOException {
    ApiList.named(module)
        .requireMatch(
            lines(Signatures::usableOf),
            lines(Signatures::declaredBy),
            "Bring it back. A class that moved leaves one of its old name, deprecated, that extends"
                + " or calls the new one; a method leaves one that calls its successor; a record"
                + " with another component keeps a constructor without it. Records, enums and"
                + " interfaces stay where they are.");
  }

  private Map<String, Set<String>> lines(Function<Class<?>, Set<String>> linesOf) {
    return classes.stream()
        .collect(Collectors.toMap(Class::getName, linesOf, (a, b) -> a, TreeMap::new));
  }

  /** A program's own implementation would lack it. */
  @Test
  void addsNoMethodThatImplementationsOfReleasedTypesWouldLack() throws IOException {
    Map<String, Set<String>> released = ApiList.named(module).released();
    assertThat(classes)
        .filteredOn(type -> released.containsKey(type.getName()))
        .allSatisfy(
            type ->
                assertThat(Signatures.declaredBy(type))
                    .filteredOn(line -> line.startsWith(Signatures.ABSTRACT))
                    .as("%s is released: give each new method a default", type.getName())
                    .isSubsetOf(released.get(type.getName())));
  }

  @Test
  void eachPackageSaysWhetherItIsForUsers() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      assertThat(files.filter(file -> file.endsWith("package-info.java")))
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).content().containsAnyOf("For users", "Internal"));
    }
  }
}
