package org.etcdbench.core.scenario;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The texts that enter IDs and fingerprints. They look like English, but are a stored format:
 * baselines and trends match rows by them or by their hash. They must never be reworded, so this
 * class shares no wording with messages. Besides these texts, it uses only the syntax of profiles.
 */
public final class Identifiers {
  private static final MathContext SHARE_DIGITS = new MathContext(3);

  private Identifiers() {}

  /** See {@link Scenario#id}. A new setting enters it through the variant. */
  public static String of(Scenario scenario) {
    Data data = scenario.data();
    StringBuilder id = new StringBuilder();
    id.append('m').append(scenario.members()).append('-').append(scenario.operation().label());
    scenario.readConsistency().ifPresent(c -> id.append('-').append(c.label()));
    id.append('-').append(scenario.target().label());
    id.append("-c").append(load(scenario));
    id.append("-k").append(data.keySizeBytes()).append("-v").append(data.valueSizes());
    id.append("-n").append(data.keySpace());
    Optional.ofNullable(scenario.keys()).ifPresent(keys -> id.append('-').append(keys));
    data.existingKeys().ifPresent(keys -> id.append("-e").append(hash(of(keys))));
    scenario.mixed().ifPresent(mix -> id.append("-x").append(hash(of(mix))));
    scenario.listed().ifPresent(limit -> id.append("-l").append(limit));
    scenario.leases().ifPresent(ttl -> id.append("-t").append(ttl.toSeconds()));
    scenario.watched().ifPresent(by -> id.append("-w").append(by.watchers()));
    scenario.watched().map(Watching::watcher).ifPresent(one -> id.append('-').append(one.label()));
    scenario.apiServers().ifPresent(servers -> id.append("-a").append(servers.count()));
    scenario.stored().ifPresent(database -> id.append('-').append(database.id()));
    Optional.ofNullable(scenario.variant()).ifPresent(text -> id.append("-y").append(hash(text)));
    return id.append('-').append(scenario.driver().label()).toString();
  }

  public static String of(ExistingKeys keys) {
    if (keys.prefix()) {
      return keys.key() + "*";
    }
    return keys.end() == null ? keys.key() : keys.key() + " to " + keys.end();
  }

  /** The name of a mix, or else its {@link #shares}. */
  public static String of(Mix mix) {
    return Objects.requireNonNullElseGet(mix.name(), () -> shares(mix));
  }

  public static String of(Stm stm) {
    return count(stm.keys(), "read")
        + " and "
        + count(stm.writes(), "write")
        + ", "
        + stm.isolation().label()
        + (stm.locks() ? ", " + stm.locker().label() + " lock" : "");
  }

  public static String of(KeyWatches watches) {
    return count(watches.keys(), "watched key") + " on " + count(watches.streams(), "stream");
  }

  public static String of(PeriodicCompaction compaction) {
    return "compaction every "
        + Durations.format(compaction.interval())
        + " to the last "
        + compaction.keptRevisions()
        + " revisions";
  }

  public static String of(Iterations iterations) {
    return iterations.count() == 0
        ? "none"
        : iterations.count() + " x " + length(iterations.length());
  }

  public static String of(List<Phase> phases) {
    return phases.stream().map(Identifiers::phase).collect(Collectors.joining(", "));
  }

  /** The calls of a mix, such as {@code 70% range, 30% put}. */
  public static String shares(Mix mix) {
    return mix.calls().stream()
        .map(call -> percent(mix.share(call)) + " " + call(call))
        .collect(Collectors.joining(", ", "", mix.inTxn() == null ? "" : ", in transactions"));
  }

  public static String txnPuts(int puts) {
    return count(puts, "put") + " per transaction";
  }

  /** The name of a mix that was scaled to a number of nodes. */
  public static String mixWithNodes(@Nullable String name, int nodes) {
    return (name == null ? "" : name + " with ") + count(nodes, "node");
  }

  /** The name of a mix that was reduced to one of its phases. */
  public static String mixInPhase(String name, String phase) {
    return name + " in " + phase;
  }

  private static String load(Scenario scenario) {
    if (!(scenario.load() instanceof OpenLoad open)) {
      return scenario.load().conns() + "x" + scenario.clients().orElseThrow();
    }
    return open.conns()
        + "r"
        + ScenarioKey.RATE.of(scenario).orElseThrow()
        + (scenario.phases().isEmpty() ? "" : "x" + scenario.phases().size())
        + (open.arrival() == Arrival.POISSON ? "p" : "");
  }

  private static String call(Call call) {
    return call.operation().label()
        + (call.limit() == null ? "" : " " + call.limit())
        + call.namedKeys().map(keys -> " " + keys).orElse("")
        + call.data().existingKeys().map(keys -> " of " + of(keys)).orElse("")
        + call.onlyPhase().map(phase -> " (" + phase + ")").orElse("");
  }

  private static String length(IterationLength length) {
    if (length instanceof IterationLength.Requests requests) {
      return requests.count() + (requests.exact() ? " requests in total" : " requests");
    }
    return length instanceof IterationLength.Steady steady
        ? "steady over " + Durations.format(steady.window())
        : Durations.format(((IterationLength.Time) length).duration());
  }

  private static String phase(Phase phase) {
    boolean ramp = phase.fromPerSec() != phase.toPerSec();
    return phase.named().map(name -> name + ": ").orElse("")
        + plain(BigDecimal.valueOf(phase.fromPerSec()))
        + (ramp ? ".." + plain(BigDecimal.valueOf(phase.toPerSec())) : "")
        + "/s for "
        + Durations.format(phase.length())
        + " at "
        + phase.at().toMillis()
        + "ms";
  }

  private static String percent(double share) {
    return plain(BigDecimal.valueOf(100 * share).round(SHARE_DIGITS)) + "%";
  }

  private static String plain(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  private static String hash(String text) {
    return Integer.toHexString(text.hashCode());
  }
}
