package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.function.IntFunction;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.api.PublicTypes;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.tier.LintRules;
import org.junit.jupiter.api.Test;

/**
 * A supported record that users construct keeps its previous constructor when it gains a component.
 * Code that copies the record through that constructor still compiles, and loses the component.
 *
 * <p>Deprecation would not prevent this, because javac does not warn about uses within the same
 * class, which is where most copies are made.
 */
@LintRules
class ConstructorRulesTest {
  @Test
  void theProductCallsNoConstructorThatIsKeptForCompatibility() {
    assertThat(violations(ArchitectureTest.CLASSES))
        .filteredOn(call -> isSupported(call.getTargetOwner()))
        .extracting(JavaAccess::getDescription)
        .as("calls that must pass every component")
        .isEmpty();
  }

  @Test
  void onlyTheBuilderCreatesScenarios() {
    assertThat(ArchitectureTest.CLASSES.get(Scenario.class).getConstructorCallsToSelf())
        .filteredOn(call -> !isDelegation(call))
        .extracting(call -> call.getOriginOwner().getSimpleName())
        .containsExactly("ScenarioBuilder");
  }

  @Test
  void findsCallsAndReferencesWithinTheRecordButNotDelegation() {
    assertThat(violations(new ClassFileImporter().importClasses(Grown.class)))
        .extracting(access -> access.getOrigin().getName())
        .containsExactlyInAnyOrder("withFirst", "factory");
  }

  private static List<JavaAccess<?>> violations(JavaClasses classes) {
    return classes.stream()
        .flatMap(type -> type.getConstructors().stream())
        .filter(ConstructorRulesTest::isKeptForCompatibility)
        .<JavaAccess<?>>flatMap(constructor -> constructor.getAccessesToSelf().stream())
        .filter(access -> !isDelegation(access))
        .toList();
  }

  private static boolean isSupported(JavaClass type) {
    return PublicTypes.isInSupportedPackage(type)
        || type.isEquivalentTo(Access.class)
        || type.isEquivalentTo(Slo.class);
  }

  private static boolean isDelegation(JavaAccess<?> access) {
    return access.getOrigin().isConstructor()
        && access.getOriginOwner().equals(access.getTargetOwner());
  }

  private static boolean isKeptForCompatibility(JavaConstructor constructor) {
    JavaClass owner = constructor.getOwner();
    int parameters = constructor.getParameters().size();
    return constructor.isAnnotatedWith(Deprecated.class)
        || (owner.isRecord()
            && constructor.getModifiers().contains(JavaModifier.PUBLIC)
            && parameters < owner.reflect().getRecordComponents().length);
  }

  public record Grown(int first, int second) {
    public Grown(int first) {
      this(first, 0);
    }

    public Grown() {
      this(0);
    }

    Grown withFirst(int other) {
      return new Grown(other);
    }

    static IntFunction<Grown> factory() {
      return Grown::new;
    }
  }
}
