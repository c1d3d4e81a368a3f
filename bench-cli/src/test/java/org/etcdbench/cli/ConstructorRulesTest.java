package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import java.util.List;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.tier.LintRules;
import org.junit.jupiter.api.Test;

/**
 * A constructor that omits a component still compiles in a copy, which then loses that component.
 */
@LintRules
class ConstructorRulesTest {
  private static final List<JavaConstructor> SHORT_CONSTRUCTORS =
      ProductClasses.CLASSES.stream()
          .filter(JavaClass::isRecord)
          .flatMap(type -> type.getConstructors().stream())
          .filter(
              constructor ->
                  constructor.getParameters().size()
                      < constructor.getOwner().reflect().getRecordComponents().length)
          .toList();

  @Test
  void aRecordHasNoShortConstructorOnlyForTestsOrOldCallers() {
    assertThat(SHORT_CONSTRUCTORS)
        .filteredOn(constructor -> !SupportedApi.isEntryPoint(constructor.getOwner()))
        .isNotEmpty()
        .allSatisfy(constructor -> assertThat(constructor.getAccessesToSelf()).isNotEmpty());
  }

  @Test
  void theProductPassesEveryComponentToARecordOfTheLibrary() {
    assertThat(SHORT_CONSTRUCTORS)
        .filteredOn(constructor -> SupportedApi.isEntryPoint(constructor.getOwner()))
        .isNotEmpty()
        .allSatisfy(constructor -> assertThat(constructor.getAccessesToSelf()).isEmpty());
  }

  @Test
  void onlyTheBuilderCreatesScenarios() {
    assertThat(ProductClasses.CLASSES.get(Scenario.class).getConstructorCallsToSelf())
        .extracting(call -> call.getOriginOwner().getSimpleName())
        .containsExactly("ScenarioBuilder");
  }
}
