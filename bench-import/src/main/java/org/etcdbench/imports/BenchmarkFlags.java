package org.etcdbench.imports;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Words;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;

/**
 * Decides which commands of etcd's {@code benchmark} can be imported. {@link BenchmarkSettings}
 * interprets the flags that affect the load.
 */
final class BenchmarkFlags {
  /** Subcommands that do not measure individual requests to a server. */
  private static final Set<Subcommand> UNSUPPORTED =
      Set.of(Subcommand.STM, Subcommand.MVCC, Subcommand.WATCH);

  /** Flags whose values say where to connect and as whom, and not which load to send. */
  private static final Set<String> CONNECTION =
      Set.of("endpoints", "cert", "key", "cacert", "user");

  /** The flags that have a default, by the key that they set. */
  static final Map<ScenarioKey, Flag> WITH_DEFAULT =
      Map.of(
          ScenarioKey.CONNS, Flag.CONNS,
          ScenarioKey.CLIENTS, Flag.CLIENTS,
          ScenarioKey.KEY_SIZE, Flag.KEY_SIZE,
          ScenarioKey.VALUE_SIZE, Flag.VAL_SIZE,
          ScenarioKey.KEY_SPACE, Flag.KEY_SPACE_SIZE,
          ScenarioKey.CONSISTENCY, Flag.CONSISTENCY);

  private BenchmarkFlags() {}

  /** Returns the settings that can affect the figures, but are not keys of a row. */
  static Map<String, String> withoutKey(BenchmarkCall call) {
    Map<String, String> settings = new HashMap<>();
    settings.put(Origin.ENDPOINTS, call.flag(Flag.ENDPOINTS));
    settings.put(
        "total",
        call.flag(call.has(Flag.PUT_TOTAL) && !call.has(Flag.TOTAL) ? Flag.PUT_TOTAL : Flag.TOTAL));
    if (call.subcommand() == Subcommand.RANGE) {
      settings.put("range", String.join(" to ", call.arguments()));
    }
    Map.of(
            Flag.SEQUENTIAL_KEYS, "sequential keys",
            Flag.CACERT, "TLS",
            Flag.CERT, "client certificate",
            Flag.USER, "authenticated")
        .forEach(
            (flag, name) -> {
              if (call.isSet(flag)) {
                settings.put(name, "");
              }
            });
    return settings;
  }

  /** Whether the command sends the same load to the same members whenever it is run. */
  static boolean isConstant(BenchmarkCall call) {
    return call.arguments().stream().noneMatch(Origin::varies)
        && !Origin.varies(call.flag(Flag.ENDPOINTS))
        && call.flags().entrySet().stream()
            .noneMatch(
                flag -> !CONNECTION.contains(flag.getKey()) && flag.getValue().contains("$"));
  }

  static boolean isKnown(String flag) {
    return Flag.labelled(flag).isPresent() || isAdded(flag);
  }

  private static boolean isAdded(String flag) {
    return Flag.ADDED_SWITCHES.contains(flag) || Flag.ADDED_OPTIONS.contains(flag);
  }

  /** Whether the flag takes the next word. */
  static boolean takesValue(String flag, Subcommand subcommand) {
    return !Flag.ADDED_SWITCHES.contains(flag)
        && Flag.labelled(flag).filter(known -> known.isSwitch(subcommand)).isEmpty();
  }

  static boolean isSupported(Subcommand subcommand) {
    return !UNSUPPORTED.contains(subcommand);
  }

  /** The names of the subcommands that can be imported. */
  static String supported() {
    return Words.list(
        Stream.of(Subcommand.values())
            .filter(BenchmarkFlags::isSupported)
            .map(Subcommand::label)
            .toList());
  }

  /** Why the command's flags cannot be imported; empty if they can. */
  static Optional<String> refusal(BenchmarkCall call) {
    return call.flags().keySet().stream()
        .filter(flag -> !isAdded(flag))
        .filter(
            flag -> Flag.labelled(flag).filter(one -> one.appliesTo(call.subcommand())).isEmpty())
        .sorted()
        .findFirst()
        .map(
            flag ->
                "--"
                    + flag
                    + " is not a flag of benchmark "
                    + call.subcommand().label()
                    + " in etcd 3.0 to 3.7, so its effect on the load is unknown; remove it from the command, and describe it with -p variant=TEXT");
  }
}
