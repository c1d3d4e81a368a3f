package org.etcdbench.core.profile;

import java.util.Optional;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.scenario.setting.Settings;
import org.jspecify.annotations.Nullable;

/** Interprets the settings of watchers and simulated API servers. */
final class WatchLayer {
  static final String NEEDS_RESOURCES =
      "api-servers requires a mix whose calls all name their resource, such as keys: pods";

  private WatchLayer() {}

  static boolean serverPerMember(Layer layer) {
    return layer.first(Settings.API_SERVERS).filter(Optional::isEmpty).isPresent();
  }

  /**
   * Returns the watch settings of an operation that makes events; empty if it has no watchers.
   *
   * @param nodes the Kubernetes nodes that the load scales with; null if it does not
   */
  static Optional<Watching> settings(
      Layer layer, Operation asked, @Nullable Integer nodes, int voters) {
    Optional<ApiServers> servers =
        layer
            .first(Settings.API_SERVERS)
            .filter(count -> asked == Operation.MIX)
            .map(
                fixed ->
                    new ApiServers(
                        fixed.orElse(voters),
                        nodes,
                        layer.first(Settings.HOUSEKEEPING).orElse(null),
                        fixed.isEmpty() ? true : null));
    return layer
        .first(Settings.WATCHERS)
        .or(() -> servers.map(ApiServers::count))
        .or(
            () ->
                asked == Operation.WATCH
                    ? Optional.of(Settings.WATCHERS.defaultFor(asked))
                    : Optional.empty())
        .map(
            count ->
                new Watching(
                    count,
                    layer
                        .get(Settings.PREV_KV)
                        .only(servers.isPresent() || Settings.PREV_KV.defaultValue()),
                    layer.first(Settings.REWATCH).orElse(null),
                    null,
                    servers.orElse(null),
                    count > 0 ? keyWatches(layer).orElse(null) : null));
  }

  private static Optional<KeyWatches> keyWatches(Layer layer) {
    return layer
        .first(Settings.WATCH_KEYS)
        .map(keys -> new KeyWatches(keys, layer.value(Settings.WATCH_STREAMS)));
  }

  /** Returns an error message if the API server settings are missing or invalid. */
  private static Optional<String> apiServerError(Scenario scenario) {
    if (scenario.apiServers().isEmpty()) {
      return scenario.operations().stream()
          .filter(Operation::sharesLease)
          .findFirst()
          .map(
              operation ->
                  operation.label()
                      + " requires api-servers and a call that updates keys; set api-servers: 1 and add a txn call");
    }
    if (scenario.driver() == DriverKind.LOOPBACK) {
      return Optional.of(
          "api-servers requires an etcd cluster and cannot run with the loopback driver");
    }
    return scenario.kinds().stream().anyMatch(kind -> kind.keys() == null)
        ? Optional.of(NEEDS_RESOURCES)
        : Optional.empty();
  }

  private static boolean isPlainLoad(Scenario scenario) {
    return scenario.driver() == DriverKind.LEAN
        && scenario.mixed().isEmpty()
        && scenario.phases().isEmpty();
  }

  /** Returns an error message if the scenario's watch settings are invalid. */
  static Optional<String> settingsError(Scenario scenario) {
    if (scenario.watched().isPresent()
        && (scenario.inTxn()
            || scenario.kinds().stream().anyMatch(kind -> kind.data().existing() != null))) {
      return Optional.of(
          "watchers and api-servers cannot be combined with existing-keys or in-txn");
    }
    if (scenario.keyWatches().isPresent() && !isPlainLoad(scenario)) {
      return Optional.of(
          "watch-keys requires the lean driver, and cannot be combined with mix or phases");
    }
    Optional<String> ofApiServers = apiServerError(scenario);
    if (ofApiServers.isPresent() || scenario.operations().stream().noneMatch(Operation::watches)) {
      return ofApiServers;
    }
    if (scenario.driver() == DriverKind.LOOPBACK) {
      return Optional.of(
          "watchers require an etcd cluster and cannot run with the loopback driver");
    }
    if (scenario.operation().catchesUp() && scenario.data().keySpace() > Integer.MAX_VALUE) {
      return Optional.of(
          "key-space for catch-up must be <= "
              + Integer.MAX_VALUE
              + ", got: "
              + scenario.data().keySpace());
    }
    return scenario.kinds().stream()
        .filter(kind -> kind.operation().makesEvent() || kind.operation().catchesUp())
        .map(kind -> kind.data().shortestValueBytes())
        .filter(bytes -> bytes < Watching.LEAST_VALUE_BYTES)
        .findFirst()
        .map(
            bytes ->
                "value-size must be >= "
                    + Watching.LEAST_VALUE_BYTES
                    + " with watchers, because each value carries its scheduled send time, got: "
                    + bytes);
  }
}
