package org.etcdbench.report.imported;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Every flag of the importable subcommands of etcd's {@code benchmark}, from {@code
 * tools/benchmark/cmd} of 3.0 to 3.7. {@link BenchmarkSettings} interprets the flags that affect
 * the load.
 */
final class BenchmarkFlags {
  /** Flags shared by all subcommands. */
  private static final Set<String> GLOBAL =
      Set.of(
          "conns",
          "clients",
          "target-leader",
          "precise",
          "sample",
          "report-perfdash",
          "cpuprofile",
          "memprofile",
          "endpoints",
          "cert",
          "key",
          "cacert",
          "insecure-skip-tls-verify",
          "user",
          "dial-timeout",
          "auto-sync-interval");

  private static final Map<String, Set<String>> OWN =
      Map.of(
          "put",
              Set.of(
                  "total",
                  "rate",
                  "key-size",
                  "val-size",
                  "key-space-size",
                  "sequential-keys",
                  "prefix",
                  "compact-interval",
                  "compact-index-delta",
                  "check-hashkv"),
          "range",
              Set.of(
                  "total",
                  "rate",
                  "consistency",
                  "limit",
                  "count-only",
                  "keys-only",
                  "stream",
                  "paginate",
                  "prefix"),
          "txn-put", Set.of("total", "rate", "key-size", "val-size", "key-space-size", "txn-ops"),
          "txn-mixed",
              Set.of(
                  "total",
                  "rate",
                  "key-size",
                  "val-size",
                  "key-space-size",
                  "consistency",
                  "limit",
                  "end-key",
                  "rw-ratio"),
          "watch-get", Set.of("watchers", "streams", "events"),
          "watch-latency",
              Set.of(
                  "total",
                  "put-total",
                  "put-rate",
                  "key-size",
                  "val-size",
                  "streams",
                  "watchers-per-stream",
                  "prevkv"));

  /** Subcommands that do not measure individual requests to a server. */
  private static final Set<String> UNSUPPORTED = Set.of("stm", "mvcc", "watch", "lease-keepalive");

  private static final Set<String> WITHOUT_VALUE =
      Set.of(
          "target-leader",
          "precise",
          "sample",
          "sequential-keys",
          "check-hashkv",
          "insecure-skip-tls-verify",
          "report-perfdash",
          "count-only",
          "keys-only",
          "stream",
          "paginate",
          "prevkv",
          "txn");

  /** Flags whose values say where to connect and as whom, and not which load to send. */
  private static final Set<String> CONNECTION =
      Set.of("endpoints", "cert", "key", "cacert", "user");

  private BenchmarkFlags() {}

  /** Returns the settings that can affect the figures, but are not keys of a row. */
  static Map<String, String> withoutKey(BenchmarkCall call) {
    Map<String, String> settings = new HashMap<>();
    settings.put(Origin.ENDPOINTS, call.flag("endpoints", "127.0.0.1:2379"));
    settings.put("total", call.flag("total", call.flag("put-total", "10000")));
    if (call.subcommand().equals("range")) {
      settings.put("range", String.join(" to ", call.arguments()));
    }
    Map.of(
            "sequential-keys", "sequential keys",
            "cacert", "TLS",
            "cert", "client certificate",
            "user", "authenticated")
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
        && !Origin.varies(call.flag("endpoints", ""))
        && call.flags().entrySet().stream()
            .noneMatch(
                flag -> !CONNECTION.contains(flag.getKey()) && flag.getValue().contains("$"));
  }

  static boolean isSubcommand(String word) {
    return OWN.containsKey(word) || UNSUPPORTED.contains(word);
  }

  static boolean isKnown(String flag) {
    return GLOBAL.contains(flag) || OWN.values().stream().anyMatch(own -> own.contains(flag));
  }

  /** Whether the flag takes the next word. {@code --prefix} is a switch only for {@code range}. */
  static boolean takesValue(String flag, boolean range) {
    return !WITHOUT_VALUE.contains(flag) && !(range && flag.equals("prefix"));
  }

  /** Why the command cannot be imported; empty if it can. */
  static Optional<String> refusal(BenchmarkCall call) {
    Set<String> own = OWN.get(call.subcommand());
    if (own == null) {
      return Optional.of(
          "benchmark "
              + call.subcommand()
              + " cannot be imported; the supported subcommands are put, range, txn-put and txn-mixed");
    }
    return call.flags().keySet().stream()
        .filter(flag -> !GLOBAL.contains(flag) && !own.contains(flag))
        .sorted()
        .findFirst()
        .map(
            flag ->
                "--"
                    + flag
                    + " is not a flag of benchmark "
                    + call.subcommand()
                    + " in etcd 3.0 to 3.7, so its effect on the load is unknown; remove it from the command, and describe it with -p variant=TEXT");
  }
}
