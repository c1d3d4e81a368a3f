package org.etcdbench.junit;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import org.etcdbench.core.api.PublicTypes;
import org.etcdbench.core.tier.LintRules;
import org.junit.jupiter.api.Test;

/** {@code LibraryRulesTest} checks the other modules, and cannot see this one. */
@LintRules
class PublicTypesTest {
  @Test
  void everyPublicTypeIsListed() throws IOException {
    PublicTypes.requireListed("junit-types", new ClassFileImporter().importPath("target/classes"));
  }
}
