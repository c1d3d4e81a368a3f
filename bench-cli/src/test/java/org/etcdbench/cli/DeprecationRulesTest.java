package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.tier.LintRules;
import org.junit.jupiter.api.Test;

/**
 * Deprecated classes exist only for programs that were written against a release. Unlike the
 * compiler's warning, this rule cannot be suppressed.
 */
@LintRules
class DeprecationRulesTest {
  @Test
  void theProductUsesDeprecatedClassesOnlyInDeprecatedCode() {
    assertThat(users(ArchitectureTest.CLASSES)).isEmpty();
  }

  @Test
  void findsCallsAndSignaturesButNotDeprecatedUsers() {
    assertThat(users(new ClassFileImporter().importClasses(Old.class, User.class)))
        .extracting(JavaMember::getName)
        .containsExactlyInAnyOrder("calls", "takes");
  }

  private static List<JavaMember> users(JavaClasses classes) {
    return classes.stream()
        .filter(type -> !isDeprecated(type))
        .flatMap(type -> type.getMembers().stream())
        .filter(member -> !member.isAnnotatedWith(Deprecated.class))
        .filter(member -> typesUsedBy(member).anyMatch(DeprecationRulesTest::isDeprecated))
        .toList();
  }

  private static Stream<JavaClass> typesUsedBy(JavaMember member) {
    Stream<JavaClass> accessed =
        member instanceof JavaCodeUnit code
            ? code.getAccessesFromSelf().stream().map(JavaAccess::getTargetOwner)
            : Stream.empty();
    return Stream.concat(member.getAllInvolvedRawTypes().stream(), accessed);
  }

  private static boolean isDeprecated(JavaClass type) {
    return type.getPackageName().startsWith("org.etcdbench")
        && (type.isAnnotatedWith(Deprecated.class)
            || type.getEnclosingClass().filter(DeprecationRulesTest::isDeprecated).isPresent());
  }

  @Deprecated
  record Old(int number) {}

  interface User {
    default int calls() {
      return new Old(1).number();
    }

    void takes(List<Old> olds);

    @Deprecated
    void forwards(Old old);
  }
}
