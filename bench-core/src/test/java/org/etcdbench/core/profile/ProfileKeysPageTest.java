package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Setting.Scope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Renders the profile key reference from the declarations of the settings, and checks that the
 * reader applies the documented defaults. Run with {@code -Dgolden.write} to update the page.
 */
class ProfileKeysPageTest {
  static final Path PAGE = Path.of("../docs/reference/profile-keys.md");

  /** A default that is a value, optionally followed by the cases in which it differs. */
  private static final Pattern LITERAL = Pattern.compile("`([^`]+)`(, or .*)?");

  /** A scenario that the key affects, for keys that have no effect on a plain put. */
  private static final Map<String, String> AFFECTED =
      Map.ofEntries(
          Map.entry("db-history", "operation: put, db-size: 1GiB"),
          Map.entry("db-free", "operation: put, db-size: 1GiB"),
          Map.entry("db-value-size", "operation: put, db-size: 1GiB"),
          Map.entry("consistency", "operation: range"),
          Map.entry("limit", "operation: list"),
          Map.entry("ttl", "operation: grant"),
          Map.entry("prev-kv", "operation: watch"),
          Map.entry("watch-streams", "operation: watch, watch-keys: 1"),
          Map.entry("compact-keep", "operation: put, compact-interval: 1s"),
          Map.entry("stm-keys", "operation: stm"),
          Map.entry("stm-isolation", "operation: stm"),
          Map.entry("stm-locker", "operation: stm"),
          Map.entry("arrival", "operation: put, rate: 5"),
          Map.entry("max-in-flight", "operation: put, rate: 5"),
          Map.entry("warmup.window", "operation: put, measurement: {time: 10s}"),
          Map.entry("warmup.limit", "operation: put, measurement: {time: 10s}"));

  /** Other settings that a key requires in its own map. */
  private static final Map<String, String> REQUIRED =
      Map.of(
          "warmup.gate", "time: 2s",
          "warmup.window", "gate: steady",
          "warmup.limit", "gate: steady");

  /** A plan does not show these defaults, or differs when they are explicit. */
  private static final Set<String> CHECKED_SEPARATELY =
      Set.of("etcd.version", "access.insecure-skip-tls-verify", "nodes");

  private static final String TEMPLATE =
      """
      <!-- Generated from Settings.java. Do not edit. To update, run: mvn test -pl bench-core -am -Dtest='ProfileSchemaTest,ProfileKeysPageTest' -Dsurefire.failIfNoSpecifiedTests=false -Dgolden.write -->

      # Profile keys

      This page lists every key of a profile. For the built-in profiles, the operations and complete examples, see [Profiles](profiles.md). Editors can show the same descriptions from [profile.schema.json](../profile.schema.json).

      - A duration has the unit `ms`, `s`, `m` or `h`, such as `500ms`, `2.5s` or `1m30s`. It must equal a whole number of milliseconds.
      - A size is a number of bytes, optionally with a unit: `4KiB`, `1MiB`, or a Kubernetes quantity such as `4Ki`. Units without an `i` are powers of 1,000, so `4KB` is 4,000 bytes.
      - Numbers may contain underscores, such as `10_000`.
      - A command-line option overrides the key of the same name.

      ## Top-level keys

      These keys apply to the whole profile and are allowed only at the top level.

      %s
      ## Scenario keys

      Set these keys in an entry of `scenarios`, or at the top level as the default for all entries. If a key accepts a list of values, the entry expands to one scenario for each value, and several lists expand to every combination.

      %s
      ## Nested sections

      These keys go inside a map. For example, write `etcd.version` as `etcd: { version: "3.5" }` in a profile and as `-p etcd.version=3.5` on the command line.

      ### `etcd`

      See also [the etcd binary](../guides/install.md#the-etcd-binary).

      %s
      ### `access`

      See also [TLS](../guides/existing-cluster.md#tls).

      %s
      ### `observe`

      %s
      ### `size-runs`

      %s
      ### `warmup`

      See also [Method](method.md#warm-up).

      %s
      ### `measurement`

      %s
      ## Mix calls

      If `mix` is a list, each item is a map that defines one call. Each key takes a single value.

      %s
      ## Phases

      Each item of `phases` is a map with these keys.

      %s""";

  record Key(String name, String byDefault, String description) {
    String row() {
      return Stream.of("`" + name + "`", byDefault, description)
          .map(cell -> cell.replace("|", "\\|"))
          .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  @Test
  void pageMatchesTheDeclarations() throws IOException {
    List<List<Key>> tables = new ArrayList<>(profileKeys());
    tables.add(keys(NestedSettings.MIX.entries(), Setting::name));
    tables.add(keys(NestedSettings.PHASES.entries(), Setting::name));

    SettingDocs.assertCurrent(
        PAGE, TEMPLATE.formatted(tables.stream().map(ProfileKeysPageTest::table).toArray()));
  }

  @ParameterizedTest
  @MethodSource("literalDefaults")
  void settingTheDocumentedDefaultChangesNothing(Key key) throws ProfileException {
    String scenarios =
        "scenarios: [{" + AFFECTED.getOrDefault(key.name(), "operation: put") + "}]\n";
    String required = REQUIRED.getOrDefault(key.name(), "");
    int dot = key.name().indexOf('.');
    String setting = key.name().substring(dot + 1) + ": " + literal(key);
    String implicit = scenarios;
    String explicit = scenarios + setting;
    if (dot >= 0) {
      String map = scenarios + key.name().substring(0, dot);
      implicit = map + ": {" + required + "}";
      explicit = map + ": {" + setting + ", " + required + "}";
    }

    assertThat(TestProfiles.plan(explicit))
        .usingRecursiveComparison()
        .ignoringFields("source")
        .isEqualTo(TestProfiles.plan(implicit));
  }

  @Test
  void defaultsOutsideThePlanMatchTheCode() {
    assertThat(defaultOf("etcd.version")).isEqualTo(EtcdBinaries.DEFAULT_VERSION);
    assertThat(defaultOf("access.insecure-skip-tls-verify"))
        .isEqualTo(String.valueOf(Tls.DEFAULT.skipVerify()));
  }

  @Test
  void defaultNodesMatchTheCode() throws ProfileException {
    String profile = "scenarios: [{mix: [{operation: put, rate: 5/node}]}]";
    Plan explicit = TestProfiles.plan(profile, "nodes=" + defaultOf("nodes"));

    assertThat(explicit.scenarios().get(0).load())
        .isEqualTo(TestProfiles.plan(profile).scenarios().get(0).load());
  }

  private static Stream<Key> literalDefaults() {
    return profileKeys().stream()
        .flatMap(List::stream)
        .filter(key -> LITERAL.matcher(key.byDefault()).matches())
        .filter(key -> !CHECKED_SEPARATELY.contains(key.name()));
  }

  private static String defaultOf(String name) {
    return profileKeys().stream()
        .flatMap(List::stream)
        .filter(key -> key.name().equals(name))
        .map(ProfileKeysPageTest::literal)
        .findFirst()
        .orElseThrow();
  }

  private static String literal(Key key) {
    return LITERAL.matcher(key.byDefault()).replaceFirst("$1");
  }

  /** The tables of all keys except those of mix calls and phases, in page order. */
  private static List<List<Key>> profileKeys() {
    return Stream.of(
            SettingDocs.in(Scope.PROFILE),
            SettingDocs.in(Scope.SCENARIO),
            NestedSettings.ETCD.entries(),
            NestedSettings.ACCESS.entries(),
            NestedSettings.OBSERVE.entries(),
            NestedSettings.SIZE_RUNS.entries(),
            NestedSettings.WARMUP.entries(),
            NestedSettings.MEASUREMENT.entries())
        .map(settings -> keys(settings, Setting::key))
        .toList();
  }

  private static List<Key> keys(List<Setting<?>> settings, Function<Setting<?>, String> name) {
    return settings.stream()
        .map(one -> new Key(name.apply(one), one.describedDefault(), SettingDocs.description(one)))
        .toList();
  }

  private static String table(List<Key> keys) {
    return "| key | default | description |\n|---|---|---|\n"
        + keys.stream().map(Key::row).collect(Collectors.joining());
  }
}
