package org.etcdbench.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two valid values of a profile key, in a profile that every kind of run accepts if it can.
 *
 * @param key with a dot if it is nested
 * @param context the other keys that these values need
 */
public record KeySample(String key, String one, String other, Map<String, String> context) {
  private static final String PHASES = "[{name: a, time: 5s}, {name: b, time: 5s}]";
  private static final String SERVER_CALLS = "[{operation: txn, rate: 0.1/node, keys: pods}]";

  /** Returns a sample for each key. */
  public static List<KeySample> all() {
    return Stream.of(requests(), companions(), loads(), lengths(), repetitions(), members())
        .flatMap(samples -> samples)
        .toList();
  }

  private static Stream<KeySample> requests() {
    return Stream.of(
        of("operation", "put", "range"),
        of("mix", "{range: 70, put: 30}", "{range: 60, put: 40}"),
        of("mix-name", "shop", "bank").with("mix", "{range: 70, put: 30}"),
        of("in-txn", "false", "true").with("mix", "{put: 100}"),
        of("nodes", "1", "100").with("mix", SERVER_CALLS).with("rate", ""),
        of("consistency", "linearizable", "serializable").with("operation", "range"),
        of("limit", "10", "20").with("operation", "list"),
        of("existing-keys", "{prefix: /a/}", "{key: a, end: b}").with("operation", "count"),
        of("txn-puts", "1", "16").with("operation", "txn"),
        of("stm-keys", "1", "4").with("operation", "stm"),
        of("stm-writes", "1", "0").with("operation", "stm"),
        of("stm-isolation", "serializable", "read-committed").with("operation", "stm"),
        of("stm-locker", "client", "rpc").with("operation", "stm"),
        of("ttl", "10s", "20s").with("operation", "grant"),
        of("key-size", "9", "10"),
        of("value-size", "100", "1KiB..4KiB"),
        of("key-space", "100", "1MB"),
        of("key-order", "uniform", "zipfian"),
        of("seed", "2", "3"),
        of("timeout", "5s", "1500ms"),
        of("driver", "lean", "jetcd"));
  }

  private static Stream<KeySample> companions() {
    return Stream.of(
        of("watchers", "1", "3"),
        of("watch-keys", "1", "5").with("watchers", "5"),
        of("watch-streams", "1", "2").with("watchers", "5").with("watch-keys", "5"),
        of("prev-kv", "false", "true").with("watchers", "1"),
        of("rewatch", "a", "b").withApiServers(),
        of("api-servers", "2", "members").withApiServers(),
        of("housekeeping", "a", "b").withApiServers(),
        of("compact-interval", "1s", "1m30s"),
        of("compact-keep", "1", "100").with("compact-interval", "1s"),
        of("db-size", "8MiB", "16MiB"),
        of("db-history", "1", "2").with("db-size", "8MiB"),
        of("db-free", "0%", "10%").with("db-size", "8MiB"),
        of("db-value-size", "1KiB", "2KiB").with("db-size", "8MiB"));
  }

  private static Stream<KeySample> loads() {
    return Stream.of(
        of("target", "all", "followers"),
        of("load", "2/2", "2/4").with("rate", "").with("conns", ""),
        of("conns", "3", "6"),
        of("clients", "3", "6").with("rate", ""),
        of("idle-conns", "true", "false").with("rate", ""),
        of("rate", "20", "30.5"),
        of("phases", "[{time: 5s, rate: 10}]", "[{name: up, time: 5s, ramp: [10, 20]}]")
            .with("rate", ""),
        of("arrival", "constant", "poisson"),
        of("max-in-flight", "20", "30"));
  }

  private static Stream<KeySample> lengths() {
    return Stream.of(
        of("warmup.iterations", "0", "2"),
        of("warmup.time", "1s", "3s"),
        of("warmup.requests", "10", "20"),
        of("warmup.gate", "steady", "time").with("measurement.time", "10s"),
        of("warmup.window", "10s", "20s").withSteadyGate(),
        of("warmup.limit", "2m", "3m").withSteadyGate(),
        of("measurement.iterations", "1", "2"),
        of("measurement.time", "1s", "2s"),
        of("measurement.requests", "10", "20").with("rate", "").with("clients", "3"),
        of("measurement.total", "10", "20").with("rate", "").with("clients", "3"),
        of("generator-warmup", "1s", "steady"),
        of("iteration-limit", "20m", "30m"));
  }

  private static Stream<KeySample> repetitions() {
    return Stream.of(
        of("name", "a", "b"),
        of("description", "a", "b"),
        of("runs", "2", "3"),
        of("max-time", "10m", "20m"),
        of("forks", "2", "3"),
        of("size-runs.headline", "6", "7").withSizes(),
        of("size-runs.others", "1", "2").withSizes(),
        of("fresh-members", "test", "repetition"),
        of("pairing", "simultaneous", "alternating"),
        of("max-error-pct", "1", "2"),
        of("stop-if", "p99>1s", "never"),
        of("slo", "p50<1s", "p50<2s"),
        of("events", "kill-leader@5s", "kill-leader@6s"));
  }

  private static Stream<KeySample> members() {
    return Stream.of(
        of("members", "3", "5"),
        of("member-cpus", "shared", "equal"),
        of("peer-delay", "1ms", "2ms"),
        of("peer-jitter", "1ms", "2ms").with("peer-delay", "1ms"),
        of("sync-delay", "1ms", "m1=2ms"),
        of("distance", "m1=1ms", "m1=2ms"),
        of("leader", "m1", "m2"),
        of("etcd.version", "'3.5'", "3.5.16"),
        of("etcd.args", "--snapshot-count=1000", "--snapshot-count=2000"),
        of("etcd.flags", "{snapshot-count: 1000}", "{snapshot-count: 2000}"),
        of("etcd.env", "{GOGC: 50}", "{GOGC: 200}"),
        of("etcd.tls", "false", "true"),
        of("etcd.auth", "false", "true"),
        of("access.cacert", "a.crt", "b.crt"),
        of("access.cert", "a.crt", "b.crt").with("access.key", "a.key"),
        of("access.key", "a.key", "b.key").with("access.cert", "a.crt"),
        of("access.insecure-skip-tls-verify", "false", "true"),
        of("access.server-name", "a", "b"),
        of("access.user", "a", "b"),
        of("access.password-file", "a.txt", "b.txt").with("access.user", "a"),
        of("observe.metrics", "on", "off"),
        of("observe.metrics-urls", "m1=http://127.0.0.1:1", "m1=http://127.0.0.1:2"));
  }

  private static KeySample of(String key, String one, String other) {
    return new KeySample(key, one, other, Map.of());
  }

  /** Adds a key to the context. An empty value removes one of the usual keys. */
  public KeySample with(String otherKey, String value) {
    return new KeySample(key, one, other, Bench.with(context, otherKey, value));
  }

  private KeySample withApiServers() {
    return with("mix", SERVER_CALLS)
        .with("api-servers", "1")
        .with("phases", PHASES)
        .with("rate", "");
  }

  private KeySample withSteadyGate() {
    return with("warmup.gate", "steady").with("measurement.time", "10s");
  }

  private KeySample withSizes() {
    return with("members", "[1, 3]").with("rate", "").with("clients", "32");
  }

  /** Returns all keys of the profile in which this key has the given value. */
  public Map<String, String> settings(String value) {
    Map<String, String> settings = new LinkedHashMap<>();
    if (!key.equals("mix") && !context.containsKey("mix")) {
      settings.put("operation", "put");
    }
    settings.put("target", "all");
    settings.put("conns", "3");
    settings.put("rate", "20");
    settings.putAll(context);
    settings.put(key, value);
    settings.values().removeIf(String::isEmpty);
    return settings;
  }

  /** Returns the text of that profile. */
  public String profile(String value) {
    Map<String, String> lines = new LinkedHashMap<>();
    settings(value)
        .forEach(
            (name, text) -> {
              String[] path = name.split("\\.", 2);
              String entry = path.length == 1 ? text : "\n  " + path[1] + ": " + text;
              lines.merge(path[0], entry, String::concat);
            });
    return lines.entrySet().stream()
        .map(line -> line.getKey() + ": " + line.getValue())
        .collect(Collectors.joining("\n", "", "\nscenarios: [{}]\n"));
  }

  @Override
  public String toString() {
    return key;
  }
}
