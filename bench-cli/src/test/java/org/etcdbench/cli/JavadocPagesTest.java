package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.etcdbench.core.api.PublicTypes;
import org.etcdbench.core.tier.LintRules;
import org.junit.jupiter.api.Test;

@LintRules
class JavadocPagesTest {
  private static final Pattern INCLUDE =
      Pattern.compile("<include>(?:org/etcdbench/)?(.*)\\.java</include>");

  @Test
  void everyTypeThatADocumentedMethodReturnsHasAPage() throws IOException {
    List<String> included =
        INCLUDE
            .matcher(Files.readString(Repo.root().resolve("pom.xml")))
            .results()
            .map(found -> "org.etcdbench." + found.group(1).replace('/', '.'))
            .toList();

    assertThat(
            ArchitectureTest.CLASSES.stream()
                .filter(type -> hasPage(type, included))
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                .flatMap(method -> method.getReturnType().getAllInvolvedRawTypes().stream())
                .filter(type -> type.getPackageName().startsWith("org.etcdbench."))
                .distinct())
        .isNotEmpty()
        .filteredOn(type -> !hasPage(type, included))
        .as("types to add to sourceFileIncludes in pom.xml")
        .isEmpty();
  }

  private static boolean hasPage(JavaClass type, List<String> included) {
    String file = type.getName().replaceFirst("\\$.*", "");
    return PublicTypes.isOffered(type)
        && (included.contains(file) || included.contains(type.getPackageName() + ".*"));
  }
}
