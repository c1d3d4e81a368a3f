package org.etcdbench.core.profile;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.scenario.internal.PerMemberServers;
import org.jspecify.annotations.Nullable;

/** Profile settings for watchers and simulated API servers. */
record WatchLayer(
    Axis<Integer> watchers,
    Axis<Boolean> prevKv,
    Axis<String> rewatch,
    Axis<ServerCount> apiServers,
    Axis<String> housekeeping,
    Axis<Integer> keys,
    Axis<Integer> streams) {
  static final String NEEDS_RESOURCES =
      "api-servers requires a mix whose calls all name their resource, such as keys: pods";

  /**
   * A value of {@code api-servers}.
   *
   * @param fixed null for one server on each voting member
   */
  record ServerCount(@Nullable Integer fixed) {
    static ServerCount parse(String name, String text) {
      if (Values.keyword(text).equals(PerMemberServers.VALUE)) {
        return new ServerCount(null);
      }
      checkArgument(
          Values.isWhole(text),
          "%s must be a whole number or %s, got: '%s'",
          name,
          PerMemberServers.VALUE,
          text);
      return new ServerCount(new ApiServers(Values.count(name, text), null, null, null).count());
    }
  }

  static WatchLayer read(Section section) {
    return new WatchLayer(
        section.axis("watchers", (name, text) -> Watching.by(Values.count(name, text)).watchers()),
        section.single("prev-kv", Values::flag),
        section.single("rewatch", Values.text(Call.NAME, "the name of a phase")),
        section.single("api-servers", ServerCount::parse),
        section.single("housekeeping", Values.text(Call.NAME, "the name of a phase")),
        section.single(
            "watch-keys", (name, text) -> new KeyWatches(Values.count(name, text), 1).keys()),
        section.single(
            "watch-streams",
            (name, text) -> new KeyWatches(1, Values.count(name, text)).streams()));
  }

  WatchLayer over(WatchLayer below) {
    return new WatchLayer(
        watchers.over(below.watchers),
        prevKv.over(below.prevKv),
        rewatch.over(below.rewatch),
        apiServers.over(below.apiServers),
        housekeeping.over(below.housekeeping),
        keys.over(below.keys),
        streams.over(below.streams));
  }

  boolean serverPerMember() {
    return apiServers.plain().stream().anyMatch(count -> count.fixed() == null);
  }

  /** Sets the numbers that depend on the cluster size, for which {@link #each} has placeholders. */
  static Watching atSize(Watching watching, int voters) {
    ApiServers servers = watching.apiServers();
    if (servers == null || servers.perMember() == null) {
      return watching;
    }
    return new Watching(
        watching.watchers() == 0 ? 0 : voters,
        watching.prevKv(),
        watching.rewatch(),
        null,
        new ApiServers(voters, servers.nodes(), servers.housekeeping(), true),
        watching.keyWatches());
  }

  /** Returns one configuration per watcher count; empty if no watchers are configured. */
  List<Watching> each(Operation asked, @Nullable Integer nodes) {
    ApiServers servers =
        apiServers.given() && asked == Operation.MIX
            ? new ApiServers(
                Objects.requireNonNullElse(apiServers.only(new ServerCount(1)).fixed(), 1),
                nodes,
                housekeeping.given() ? housekeeping.only("") : null,
                serverPerMember() ? true : null)
            : null;
    Axis<Integer> counts =
        servers != null
            ? watchers.orDefault(servers.count())
            : asked == Operation.WATCH ? watchers.orDefault(Defaults.WATCHERS) : watchers;
    return counts.plain().stream()
        .map(
            count ->
                new Watching(
                    count,
                    prevKv.only(servers != null),
                    rewatch.given() ? rewatch.only("") : null,
                    null,
                    servers,
                    keys.given() && count > 0
                        ? new KeyWatches(keys.only(1), streams.only(1))
                        : null))
        .toList();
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
