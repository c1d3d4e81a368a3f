package org.etcdbench.cli.benchmark;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.help.OptionHelp;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;

/**
 * Describes a flag of etcd's {@code benchmark}.
 *
 * @param label the name of its value
 */
record FlagHelp(Heading.Group group, String label, String text) {
  /** Describes the flag with the subcommands that have it, and their defaults. */
  String forAllSubcommands(Flag flag) {
    String only =
        flag.subcommands().stream()
            .filter(Translator::supports)
            .map(Subcommand::label)
            .collect(Collectors.joining(", "));
    String usual = flag.defaultOf(Subcommand.PUT);
    String exceptions =
        Stream.of(Subcommand.values())
            .filter(one -> Translator.supports(one) && !flag.defaultOf(one).equals(usual))
            .map(one -> ", or " + flag.defaultOf(one) + " for " + one.label())
            .collect(Collectors.joining());
    String defaults =
        flag.isSwitch(Subcommand.PUT) || usual.isEmpty()
            ? ""
            : " Default: " + usual + exceptions + ".";
    return text + (only.isEmpty() || flag == Flag.TOTAL ? "" : " For " + only + ".") + defaults;
  }

  /** Describes the flag as one subcommand uses it. */
  OptionHelp forSubcommand(Flag flag, Subcommand subcommand, String defaultValue) {
    boolean isSwitch = flag.isSwitch(subcommand);
    String description = isSwitch ? text : text + " Default: " + defaultValue + ".";
    if (flag == Flag.PREFIX) {
      description =
          isSwitch
              ? "Read all keys that start with KEY."
              : "Lengthen each key by this text's size.";
    } else if (flag == Flag.TOTAL && subcommand == Subcommand.WATCH_LATENCY) {
      description = "Same as --put-total, as before etcd 3.6.";
    }
    return new OptionHelp(
        group,
        List.of(flag.option()),
        isSwitch ? Optional.empty() : Optional.of(label),
        description);
  }

  /** Empty for a flag that is accepted only to say that it is refused or has no effect. */
  static Optional<FlagHelp> of(Flag flag) {
    return switch (flag) {
      case CONNS -> load("N", "Number of gRPC connections, each to one member.");
      case CLIENTS -> load("N", "Number of concurrent requests.");
      case TARGET_LEADER -> load("", "Connect only to the leader, even if it is not an endpoint.");
      case TOTAL -> load("N", "Number of requests.");
      case RATE -> load("N", "Requests per second, or 0 for full speed.");
      case KEY_SIZE -> load("BYTES", "Size of each key, without the prefix of the run.");
      case VAL_SIZE -> load("BYTES", "Size of each value.");
      case KEY_SPACE_SIZE -> load("N", "Number of distinct keys.");
      case SEQUENTIAL_KEYS -> load("", "Choose the keys in order instead of at random.");
      case PREFIX ->
          load(
              "TEXT",
              "With range, a switch: read all keys that start with KEY. With put: lengthen each key by this text's size.");
      case CONSISTENCY -> load("LEVEL", "l for linearizable reads, or s for serializable ones.");
      case LIMIT -> load("N", "Maximum number of keys in a response, or 0 for all.");
      case COUNT_ONLY -> load("", "Count the keys without reading them.");
      case KEYS_ONLY -> load("", "Read the keys without their values.");
      case PAGINATE -> load("", "Read the range in pages of 10,000 keys.");
      case TXN_OPS -> load("N", "Number of puts in each transaction.");
      case RW_RATIO -> load("RATIO", "Number of reads for each write, such as 4 or 0.125.");
      case PUT_TOTAL -> load("N", "Number of puts.");
      case PUT_RATE -> load("N", "Puts per second. With watch, 0 is full speed.");
      case STREAMS -> load("N", "Number of watch streams.");
      case WATCHERS_PER_STREAM, WATCH_PER_STREAM -> load("N", "Number of watchers on each stream.");
      case WATCHED_KEY_TOTAL ->
          load("N", "Number of keys to watch and write, drawn from the key space.");
      case ISOLATION ->
          load(
              "LEVEL",
              "c for read committed, r for repeatable reads, s for serializable, or ss for serializable snapshot.");
      case KEYS -> load("N", "Number of distinct keys.");
      case KEYS_PER_TXN -> load("N", "Number of keys that each transaction reads.");
      case TXN_WR_PERCENT ->
          load("PERCENT", "Share of a transaction's keys that it writes, rounded down.");
      case STM_LOCKER ->
          load(
              "LOCKER",
              "stm for no lock, or lock-client or lock-rpc for one lock around each transaction.");
      case COMPACT_INTERVAL ->
          load(
              "TIME",
              "Pause before each compaction, such as 10s, or 0 for none. An existing cluster also needs --allow-compact.");
      case COMPACT_INDEX_DELTA -> load("N", "Number of revisions that a compaction keeps.");
      case PREVKV -> load("", "Include the previous value in each event.");
      case CHECK_HASHKV -> output("Print the hash of the first member's data.");
      case PRECISE -> output("Print all digits instead of four decimals.");
      case SAMPLE -> output("Print the latency and throughput of each second.");
      case REPORT_PERFDASH -> output("Write a perfdash file to $ARTIFACTS, or to _artifacts.");
      default -> Optional.empty();
    };
  }

  private static Optional<FlagHelp> load(String label, String text) {
    return Optional.of(new FlagHelp(Heading.Group.LOAD, label, text));
  }

  private static Optional<FlagHelp> output(String text) {
    return Optional.of(new FlagHelp(Heading.Group.OUTPUT, "", text));
  }
}
