package org.etcdbench.cli.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.Heading;
import picocli.CommandLine.Option;

/** What clusters of one run may differ in, besides their size, so that they take turns. */
@Heading(Heading.Group.MANAGED)
final class TurnOptions {
  private static final String AGAINST = "--against";

  /** The beginning of an override that names the version, or several that take turns. */
  static final String VERSION = "etcd.version=";

  @Option(
      names = AGAINST,
      paramLabel = "NAME=VALUE,...",
      description =
          "Also run the tests with this profile key changed, alternating between the two configurations, and compare them. If repeated, all changes apply together.")
  private List<String> against = new ArrayList<>();

  /**
   * The clusters that take turns; a single one if nothing asks for more.
   *
   * @param overrides of the profile, as {@code -p} has them
   * @throws UsageException if more than one thing differs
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

  /** A key that is changed no longer has the value that it was given for all. */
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
