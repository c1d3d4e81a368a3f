package org.etcdbench.core.scenario;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One type of request in a {@link Mix}.
 *
 * @param operation any operation except a mix
 * @param consistency the read consistency; null for other operations
 * @param limit number of keys that a list reads; null for other operations
 * @param keys name of the key set, shared by calls with the same name; null for the default set. A
 *     call that reads existing keys has no set unless it names one, which is then prefilled.
 * @param weight frequency relative to the other calls; greater than 0
 * @param phase the only phase in which the call is sent; null for all phases
 */
public record Call(
    Operation operation,
    @Nullable Consistency consistency,
    @Nullable Integer limit,
    Data data,
    @Nullable String keys,
    double weight,
    @Nullable String phase) {

  /** Valid names for key sets and phases. */
  public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");

  public Call {
    Objects.requireNonNull(operation, "operation is null");
    Objects.requireNonNull(data, "data is null");
    if (operation == Operation.MIX) {
      throw new IllegalArgumentException("a mix cannot contain another mix");
    }
    if (keys != null && !NAME.matcher(keys).matches()) {
      throw new IllegalArgumentException(
          "keys must be a name of letters, digits, '-' and '_', got: '" + keys + "'");
    }
    ScenarioRules.checkLimit(operation, data, limit);
    if (data.existing() != null) {
      ScenarioRules.checkKeys(operation, data);
    }
    if (!(weight > 0 && weight < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException("a share or rate must be > 0, got: " + weight);
    }
  }

  /** Returns the name of the key set; empty for the default set. */
  public Optional<String> namedKeys() {
    return Optional.ofNullable(keys);
  }

  boolean generatesKeys() {
    return data.existing() == null || keys != null;
  }

  /** Returns the phase that the call is restricted to, if any. */
  public Optional<String> onlyPhase() {
    return Optional.ofNullable(phase);
  }

  /** Operation and keys, as tables print them: {@code txn leases}. */
  public String label() {
    String page = limit == null ? "" : " " + limit;
    String range = data.existingKeys().map(existing -> " of " + existing.label()).orElse("");
    return operation.label() + page + (keys == null ? "" : " " + keys) + range;
  }
}
