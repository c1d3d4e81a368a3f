package org.etcdbench.cli.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cli.help.CommandHelp;
import org.etcdbench.cli.help.HelpSection;
import org.etcdbench.cli.help.HelpSection.Row;
import org.etcdbench.cli.help.OptionHelp;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.ProfileNames;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;

/**
 * The help of {@code benchmark}. To picocli, its subcommand is an argument, because flags may
 * precede it.
 */
public final class BenchmarkHelp {
  /** A sentence on where the load goes if no option says so. */
  public static final String DEFAULT_CLUSTER =
      "Without --endpoints or --members, 127.0.0.1:2379 is used if that cluster holds no keys of other programs.";

  private static final List<Topic> TOPICS =
      List.of(
          new Topic("put", "Write keys", "--conns=100 --clients=100", "--val-size=256 --runs=5"),
          new Topic(
              "range",
              "Read KEY, or the range from KEY up to a second key",
              "foo --consistency=s",
              "foo --conns=10 --clients=100"),
          new Topic(
              "txn-put",
              "Write keys in transactions",
              "--clients=32",
              "--txn-ops=4 --key-space-size=1000"),
          new Topic(
              "txn-mixed",
              "Mix transactions that read with those that write",
              "--rw-ratio=4",
              "--clients=32 --limit=100"),
          new Topic(
              "stm",
              "Run transactions that start again after a conflict",
              "--txn-wr-percent=100",
              "--clients=10 --keys=100 --keys-per-txn=4"),
          new Topic("lease-keepalive", "Renew leases", "--clients=10", "--total=1000"),
          new Topic(
              "watch",
              "Create watches, and measure how fast they receive events",
              "--put-rate=50",
              "--streams=100 --put-total=100"),
          new Topic(
              "watch-latency",
              "Measure the time until watchers receive a write",
              "--put-rate=50",
              "--watchers-per-stream=100"),
          new Topic(
              ProfileNames.TABLE,
              "Run seven tests of writes and reads, with 1 and 100 clients",
              "--runs=5",
              "--total=2000"));

  /** {@code table} sets the other flags of {@code put} itself. */
  private static final Set<Flag> TABLE_FLAGS =
      Set.of(Flag.TOTAL, Flag.KEY_SIZE, Flag.VAL_SIZE, Flag.KEY_SPACE_SIZE);

  private static final String TABLE_ENDPOINTS =
      "Benchmark all members of the cluster at these client URLs. One URL is enough. Keys are written only under /etcd-bench/, and deleted afterwards.";

  private static final List<Row> RANGE_ARGUMENTS =
      List.of(
          new Row("KEY", "Key to read, or the first key of a range."),
          new Row("END", "End of the range, which is not included."));

  private BenchmarkHelp() {}

  /** A subcommand, with the flags of an example for an existing cluster and for a local one. */
  private record Topic(String word, String purpose, String existingExample, String localExample) {
    boolean isTable() {
      return word.equals(ProfileNames.TABLE);
    }

    Subcommand subcommand() {
      return isTable() ? Subcommand.PUT : Subcommand.labelled(word).orElseThrow();
    }

    boolean uses(Flag flag) {
      if (isTable()) {
        return TABLE_FLAGS.contains(flag);
      }
      boolean setByStreams =
          subcommand() == Subcommand.WATCH_LATENCY && (flag == Flag.CONNS || flag == Flag.CLIENTS);
      return flag.appliesTo(subcommand()) && !setByStreams;
    }

    String defaultOf(Flag flag) {
      return isTable() && flag == Flag.VAL_SIZE
          ? Integer.toString(Translator.USUAL_VALUE_BYTES)
          : flag.defaultOf(subcommand());
    }
  }

  /** Adds the list of subcommands to the help that has the flags of all of them. */
  public static CommandHelp overview(CommandHelp all) {
    HelpSection subcommands =
        new HelpSection(
            "Subcommands",
            TOPICS.stream().map(topic -> new Row(topic.word(), topic.purpose())).toList(),
            List.of("For the flags of one subcommand, run '" + all.name() + " put -h'."));
    return new CommandHelp(
        all.name(),
        all.synopsis(),
        all.description(),
        all.examples(),
        List.of(subcommands),
        all.topics(),
        all.options(),
        all.commonOptions(),
        all.exitCodes());
  }

  /** Limits the help to one subcommand; empty if it is unknown or not supported. */
  public static Optional<CommandHelp> of(CommandHelp all, String subcommand) {
    return TOPICS.stream()
        .filter(topic -> topic.word().equals(subcommand))
        .findFirst()
        .map(topic -> limited(all, topic));
  }

  private static CommandHelp limited(CommandHelp all, Topic topic) {
    String name = all.name() + " " + topic.word();
    boolean range = topic.subcommand() == Subcommand.RANGE;
    List<OptionHelp> options =
        all.options().stream().flatMap(option -> asUsedBy(topic, option).stream()).toList();
    List<String> common =
        new ArrayList<>(List.of("--endpoints", "--cacert", "--cert", "--key", "--members"));
    options.stream()
        .filter(option -> option.group() == Heading.Group.LOAD)
        .forEach(option -> common.addAll(option.names()));
    common.addAll(List.of("--runs", "--dry-run"));
    return new CommandHelp(
        name,
        name + " [OPTIONS]" + (range ? " KEY [END]" : ""),
        topic.purpose() + ". " + DEFAULT_CLUSTER,
        List.of(
            name + " " + topic.existingExample() + " --endpoints=10.0.0.1:2379",
            name + " " + topic.localExample() + " --members=3"),
        HelpSection.unlessEmpty("Arguments", range ? RANGE_ARGUMENTS : List.of()),
        all.topics(),
        options,
        common,
        all.exitCodes());
  }

  /** Empty if the subcommand refuses or ignores the option. */
  private static Optional<OptionHelp> asUsedBy(Topic topic, OptionHelp option) {
    String name = option.names().get(0);
    for (Flag flag : Flag.values()) {
      Optional<FlagHelp> help = FlagHelp.of(flag);
      if (flag.option().equals(name) && help.isPresent()) {
        return topic.uses(flag)
            ? Optional.of(help.get().forSubcommand(flag, topic.subcommand(), topic.defaultOf(flag)))
            : Optional.empty();
      }
    }
    if (topic.isTable() && name.equals("--endpoints")) {
      return Optional.of(
          new OptionHelp(option.group(), option.names(), option.argument(), TABLE_ENDPOINTS));
    }
    boolean used =
        switch (name) {
          case "--cluster-members" -> !topic.isTable();
          case "--keep", "--remove-leftovers", "--allow-growth" ->
              topic.subcommand() != Subcommand.RANGE;
          case "--allow-large-range" ->
              topic.subcommand() == Subcommand.RANGE || topic.subcommand() == Subcommand.TXN_MIXED;
          default -> true;
        };
    return used ? Optional.of(option) : Optional.empty();
  }
}
