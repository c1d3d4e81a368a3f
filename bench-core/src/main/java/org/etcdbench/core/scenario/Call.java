package org.etcdbench.core.scenario;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One kind of request in a {@link Mix}.
 *
 * @param operation what is asked, no mix itself
 * @param consistency of a range; null for other operations
 * @param limit how many keys a list reads; null for other operations
 * @param data keys and values
 * @param keys names the keys that it uses, which all calls that give the same name share; null for
 *     those that are shared by all calls without a name
 * @param weight how many there are of it, against the weights of the other calls; above 0
 * @param phase names the only phase of the load that has it; null for all phases
 */
public record Call(
    Operation operation,
    @Nullable Consistency consistency,
    @Nullable Integer limit,
    Data data,
    @Nullable String keys,
    double weight,
    @Nullable String phase) {

  /** What a set of keys, or a phase, may be called. */
  public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");

  /** Checks what it can check alone. */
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
    if (!(weight > 0 && weight < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException("a share or rate must be > 0, got: " + weight);
    }
  }

  /** The name of its keys; empty for those that are shared by all calls without a name. */
  public Optional<String> namedKeys() {
    return Optional.ofNullable(keys);
  }

  /** The only phase of the load that has it; empty if all have. */
  public Optional<String> onlyPhase() {
    return Optional.ofNullable(phase);
  }

  /** Operation and keys, as tables print them: {@code txn leases}. */
  public String label() {
    String page = limit == null ? "" : " " + limit;
    return operation.label() + page + (keys == null ? "" : " " + keys);
  }
}
