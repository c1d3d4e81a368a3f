package org.etcdbench.report.compare;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.setting.Settings;

/** The setting that varies between the scenarios of a comparison. */
public sealed interface ComparedKey {
  /** The name of {@link OfResult}. */
  String RESULT = "result";

  /** The name used on the command line and in tables. */
  String label();

  /** The scenario key, which is the variant for a parameter; empty for other kinds of key. */
  default Optional<ScenarioKey> ofScenario() {
    return this instanceof OfScenario of ? Optional.of(of.key()) : Optional.empty();
  }

  /** The environment key; empty for other kinds of key. */
  default Optional<EnvironmentKey> ofEnvironment() {
    return this instanceof OfEnvironment of ? Optional.of(of.key()) : Optional.empty();
  }

  /** Compares by a scenario setting, such as the cluster size. */
  record OfScenario(ScenarioKey key) implements ComparedKey {
    public OfScenario {
      Objects.requireNonNull(key, "key is null");
    }

    @Override
    public String label() {
      return key.label();
    }
  }

  /**
   * Compares by one part of the variant: a parameter of custom code, or a setting such as {@code
   * stm_isolation}.
   */
  record OfParameter(String label) implements ComparedKey {
    public OfParameter {
      Objects.requireNonNull(label, "label is null");
    }

    @Override
    public Optional<ScenarioKey> ofScenario() {
      return Optional.of(ScenarioKey.VARIANT);
    }
  }

  /** Compares by a property of the environment, such as the etcd version. */
  record OfEnvironment(EnvironmentKey key) implements ComparedKey {
    public OfEnvironment {
      Objects.requireNonNull(key, "key is null");
    }

    @Override
    public String label() {
      return key.label();
    }
  }

  /** Compares by the result that each row belongs to. */
  record OfResult() implements ComparedKey {
    @Override
    public String label() {
      return RESULT;
    }
  }

  /**
   * Parses a key name.
   *
   * @throws IllegalArgumentException if the name is unknown; the message lists the valid names
   */
  static ComparedKey parse(String label) {
    if (label.equals(RESULT)) {
      return new OfResult();
    }
    Optional<ComparedKey> ofScenario = ScenarioKey.labelled(label).map(OfScenario::new);
    Optional<ComparedKey> ofEnvironment = EnvironmentKey.labelled(label).map(OfEnvironment::new);
    Optional<ComparedKey> ofVariant =
        Optional.of(label.replace('-', '_'))
            .filter(Settings.variantLabels()::contains)
            .map(OfParameter::new);
    return ofScenario.or(() -> ofVariant).or(() -> ofEnvironment).orElseThrow(() -> noKey(label));
  }

  private static IllegalArgumentException noKey(String label) {
    return new IllegalArgumentException(
        "unknown key '"
            + label
            + "'; test keys: "
            + ScenarioKey.labels()
            + ", "
            + String.join(", ", Settings.variantLabels())
            + "; environment keys: "
            + EnvironmentKey.labels()
            + "; or "
            + RESULT);
  }
}
