package org.etcdbench.cli.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.runner.RunProfile;
import picocli.CommandLine.Option;

/** Options that define the variants of an interleaved comparison. */
@Heading(Heading.Group.MANAGED)
public final class VariantOptions {
  private static final String AGAINST = "--against";

  /** Each combination of values needs a letter, and adds the duration of a whole run. */
  private static final int MAX_COMBINATIONS = 26;

  private static final Pattern READABLE_SUFFIX = Pattern.compile("[\\w.-]{1,32}");

  /** The prefix of the override that sets one or more etcd versions. */
  static final String VERSION = NestedSettings.ETCD_VERSION.key() + "=";

  @Option(
      names = AGAINST,
      paramLabel = "NAME=VALUE,...",
      description =
          "Also run the tests with this profile key changed, alternating between the two configurations, and compare them. If repeated, all changes apply together.")
  private List<String> against = new ArrayList<>();

  /**
   * Returns the variants to compare, or a single variant if no comparison was requested.
   *
   * @param overrides the values of {@code -p}
   * @param lists the result of {@link RunProfile#settingsInTurn}
   * @throws UsageException if the variants differ in more than one dimension
   */
  public List<Variant> variants(
      List<String> overrides, Map<String, List<String>> lists, EtcdOptions etcd) {
    List<Variant> variants = new ArrayList<>();
    List<EtcdOptions> binaries = etcd.each();
    if (binaries.size() > 1) {
      for (EtcdOptions one : binaries) {
        variants.add(
            new Variant(
                etcd.etcdVersion().isPresent() ? one.label() : letter(variants), overrides, one));
      }
    }
    Optional<String> versions =
        NestedSettings.ETCD_VERSION.textsIn(overrides).stream()
            .filter(text -> text.contains(","))
            .findFirst();
    if (versions.isPresent()) {
      requireFirst(variants);
      for (String version : versions.get().split(",", -1)) {
        List<String> changed = List.of(VERSION + version.strip());
        variants.add(new Variant(version.strip(), changed(overrides, changed), etcd));
      }
    }
    if (!against.isEmpty()) {
      requireFirst(variants);
      for (String change : against) {
        Optional<String> malformed = ProfileOverride.malformed(change);
        if (malformed.isPresent()) {
          throw new UsageException(AGAINST + " " + malformed.get());
        }
      }
      variants.add(new Variant("a", overrides, etcd));
      variants.add(new Variant("b", changed(overrides, against), etcd));
    }
    if (!lists.isEmpty()) {
      if (!variants.isEmpty()) {
        throw new UsageException(
            "cannot combine several values of "
                + String.join(" and ", lists.keySet())
                + " with several etcd versions or binaries, or with "
                + AGAINST
                + "; choose one value with -p");
      }
      return tuned(overrides, lists, etcd);
    }
    return variants.isEmpty() ? List.of(new Variant("", overrides, etcd)) : variants;
  }

  /** Returns a variant for each combination of values. The last key varies fastest. */
  private static List<Variant> tuned(
      List<String> overrides, Map<String, List<String>> lists, EtcdOptions etcd) {
    List<String> keys = List.copyOf(lists.keySet());
    List<String> fixed =
        overrides.stream().filter(one -> !keys.contains(ProfileOverride.parse(one).key())).toList();
    List<Variant> variants = new ArrayList<>();
    for (List<String> values : combinations(lists)) {
      List<String> own = new ArrayList<>(fixed);
      Map<String, String> settings = new LinkedHashMap<>();
      for (int i = 0; i < keys.size(); i++) {
        String key = keys.get(i);
        own.add(key + "=" + values.get(i).replace(",", "\\,"));
        settings.put(key.substring(key.lastIndexOf('.') + 1), values.get(i));
      }
      String name =
          settings.entrySet().stream()
              .map(one -> one.getKey() + "_" + one.getValue())
              .collect(Collectors.joining("-"));
      String suffix = READABLE_SUFFIX.matcher(name).matches() ? name : letter(variants);
      variants.add(new Variant(suffix, own, etcd, settings));
    }
    return variants;
  }

  private static List<List<String>> combinations(Map<String, List<String>> lists) {
    List<List<String>> combinations = List.of(List.of());
    for (List<String> values : lists.values()) {
      if (combinations.size() * values.size() > MAX_COMBINATIONS) {
        throw new UsageException(
            "the values of "
                + String.join(" and ", lists.keySet())
                + " make more than "
                + MAX_COMBINATIONS
                + " configurations; remove some");
      }
      List<List<String>> longer = new ArrayList<>();
      for (List<String> start : combinations) {
        values.forEach(
            value -> longer.add(Stream.concat(start.stream(), Stream.of(value)).toList()));
      }
      combinations = longer;
    }
    return combinations;
  }

  private static String letter(List<Variant> before) {
    return String.valueOf((char) ('a' + before.size()));
  }

  private static void requireFirst(List<Variant> variants) {
    if (!variants.isEmpty()) {
      throw new UsageException(
          "cannot combine several etcd versions or binaries with "
              + AGAINST
              + "; compare one thing at a time");
    }
  }

  /** Appends {@code changes} to the overrides, replacing those with the same key. */
  private static List<String> changed(List<String> overrides, List<String> changes) {
    List<String> keys =
        changes.stream().map(change -> change.substring(0, change.indexOf('=') + 1)).toList();
    List<String> all = new ArrayList<>(overrides);
    all.removeIf(override -> keys.stream().anyMatch(override::startsWith));
    all.addAll(changes);
    return all;
  }
}
