package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.testing.tier.LintRules;
import org.junit.jupiter.api.Test;

@LintRules
class JavadocPagesTest {
  @Test
  void theJavadocHasExactlyTheTypesThatTheSupportedApiReaches() throws IOException {
    Set<String> included = selected("include");
    Set<String> excluded = selected("exclude");

    assertThat(
            ProductClasses.CLASSES.stream()
                .filter(type -> type.isTopLevelClass() && SupportedApi.isPublic(type))
                .filter(type -> isIn(included, type) && !isIn(excluded, type))
                .map(JavaClass::getName))
        .as("sourceFileIncludes without sourceFileExcludes in pom.xml")
        .hasSameElementsAs(
            SupportedApi.types().stream()
                .map(type -> type.getName().replaceFirst("\\$.*", ""))
                .toList());
  }

  private static Set<String> selected(String element) throws IOException {
    return Pattern.compile("<" + element + ">(?:org/etcdbench/)?(.*)\\.java<")
        .matcher(Files.readString(Repo.root().resolve("pom.xml")))
        .results()
        .map(found -> "org.etcdbench." + found.group(1).replace('/', '.'))
        .collect(Collectors.toSet());
  }

  private static boolean isIn(Set<String> selection, JavaClass type) {
    return selection.contains(type.getName()) || selection.contains(type.getPackageName() + ".*");
  }
}
