package org.etcdbench.core.profile;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Setting.Form;
import org.etcdbench.core.scenario.setting.Settings;

/** The keys of a profile: which are allowed where, and which exclude each other. */
final class Keys {
  /** Keys allowed in a {@code scenarios} entry, and at the top level as defaults. */
  static final List<String> SCENARIO =
      keys(setting -> setting.form() == Form.SCENARIO_VALUE || setting.form() == Form.SCENARIO_MAP);

  static final List<String> TOP = concat(Stream.of(keys(setting -> true), List.of("scenarios")));
  static final List<String> LENGTH = List.of("iterations", "time", "requests", "total");

  static final List<String> WARMUP =
      List.of("iterations", "time", "requests", "gate", "window", "limit");

  static final List<String> PHASE =
      List.of("at", "time", "rate", "ramp", "steps", "name", "factor");

  /** Keys allowed in a call of a mix. */
  static final List<String> CALL =
      List.of(
          "operation",
          "share",
          "rate",
          "keys",
          "phase",
          "consistency",
          "limit",
          "existing-keys",
          "key-size",
          "value-size",
          "key-space",
          "key-order");

  static final List<String> ETCD = List.of("version", "args", "flags", "env", "tls", "auth");

  static final List<String> ACCESS =
      List.of(
          "cacert",
          "cert",
          "key",
          "insecure-skip-tls-verify",
          "server-name",
          "user",
          "password-file");

  static final List<String> EXISTING_KEYS = List.of("key", "end", "prefix");
  static final List<String> SIZE_RUNS = List.of("headline", "others");
  static final List<String> OBSERVE = List.of("metrics", "metrics-urls");

  /** Keys that {@code -p} can override. */
  static final List<String> OVERRIDE =
      concat(
          Stream.of(
              keys(Setting::overridable),
              inside("size-runs", SIZE_RUNS),
              inside("warmup", WARMUP),
              inside("measurement", LENGTH),
              inside("etcd", List.of("version", "args", "flags.NAME", "env.NAME", "tls", "auth")),
              inside("access", ACCESS),
              inside("observe", OBSERVE)));

  private Keys() {}

  /** Returns the keys that an override removes: its own key and any that conflict with it. */
  static Set<String> displacedBy(String key) {
    return switch (key) {
      case "runs", "forks" -> Set.of("runs", "forks", "size-runs", "max-time");
      case "operation" -> Set.of("operation", "mix", "in-txn", "api-servers", "housekeeping");
      case "load" ->
          Set.of("load", "conns", "clients", "rate", "phases", "arrival", "max-in-flight");
      case "conns" -> Set.of("conns", "load");
      case "clients" -> Set.of("clients", "load", "rate", "phases", "arrival", "max-in-flight");
      case "rate" -> Set.of("rate", "clients", "load", "phases");
      case "warmup.time", "warmup.requests" ->
          Set.of("warmup.time", "warmup.requests", "warmup.gate", "warmup.window", "warmup.limit");
      case "warmup.gate" -> Set.of("warmup.time", "warmup.requests", "warmup.gate");
      case "measurement.time", "measurement.requests", "measurement.total" ->
          Set.of("measurement.time", "measurement.requests", "measurement.total");
      default -> Set.of(key);
    };
  }

  private static List<String> keys(Predicate<Setting<?>> wanted) {
    return Settings.ALL.stream().filter(wanted).map(Setting::key).toList();
  }

  private static List<String> inside(String map, List<String> keys) {
    return keys.stream().map(key -> map + "." + key).toList();
  }

  private static List<String> concat(Stream<List<String>> lists) {
    return lists.flatMap(List::stream).toList();
  }
}
