package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.testing.tier.LintRules;
import org.junit.jupiter.api.Test;

/** The library becomes permanent with the next release, so it must be tested. */
@LintRules
class LibraryRulesTest {
  private static final Set<String> GENERATED = Set.of("equals", "hashCode", "toString");

  @Test
  void aTestCallsEveryPublicMethodOfTheLibrary() {
    Set<String> called =
        new ClassFileImporter()
            .importPaths("../bench-api/target/test-classes", "target/test-classes").stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .map(access -> access.getTarget().getFullName())
                .collect(Collectors.toSet());

    assertThat(ProductClasses.CLASSES.getPackage(EtcdBench.class.getPackageName()).getClasses())
        .filteredOn(SupportedApi::isEntryPoint)
        .flatExtracting(JavaClass::getMethods)
        .filteredOn(LibraryRulesTest::isPublicWithCode)
        .extracting(JavaMethod::getFullName)
        .as("public methods that no test calls")
        .filteredOn(Predicate.not(called::contains))
        .isEmpty();
  }

  private static boolean isPublicWithCode(JavaMethod method) {
    return method.getModifiers().contains(JavaModifier.PUBLIC)
        && !method.getModifiers().contains(JavaModifier.ABSTRACT)
        && !GENERATED.contains(method.getName());
  }
}
