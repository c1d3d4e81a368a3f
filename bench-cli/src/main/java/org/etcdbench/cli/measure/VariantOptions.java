package org.etcdbench.cli.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.Heading;
import picocli.CommandLine.Option;

/** Options that define the variants of an interleaved comparison. */
@Heading(Heading.Group.MANAGED)
final class VariantOptions {
  private static final String AGAINST = "--against";

  /** The prefix of the override that sets one or more etcd versions. */
  static final String VERSION = "etcd.version=";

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
   * @throws UsageException if the variants differ in more than one dimension
   */
  List<Variant> variants(List<String> overrides, EtcdOptions etcd) {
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
        overrides.stream()
            .filter(override -> override.startsWith(VERSION) && override.contains(","))
            .findFirst();
    if (versions.isPresent()) {
      requireFirst(variants);
      for (String version : versions.get().substring(VERSION.length()).split(",", -1)) {
        List<String> changed = List.of(VERSION + version.strip());
        variants.add(new Variant(version.strip(), changed(overrides, changed), etcd));
      }
    }
    if (!against.isEmpty()) {
      requireFirst(variants);
      variants.add(new Variant("a", overrides, etcd));
      variants.add(new Variant("b", changed(overrides, against), etcd));
    }
    return variants.isEmpty() ? List.of(new Variant("", overrides, etcd)) : variants;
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
    all.removeIf(
        override -> keys.stream().anyMatch(key -> !key.isEmpty() && override.startsWith(key)));
    all.addAll(changes);
    return all;
  }
}
