package org.etcdbench.cli.internal.benchmark;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.report.internal.benchmark.Flag;
import org.etcdbench.report.internal.benchmark.Subcommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The flags of etcd's {@code benchmark} as the options of one command. As in the original, every
 * flag may precede or follow the subcommand, and the last of a repeated flag counts.
 */
public final class FlagOptions {
  private final Map<Flag, String> given = new EnumMap<>(Flag.class);

  /**
   * Adds the flags that the command does not declare itself.
   *
   * @param subcommand the subcommand, if the parser has reached it
   */
  public void addTo(CommandSpec command, Supplier<Optional<Subcommand>> subcommand) {
    command.parser().overwrittenOptionsAllowed(true);
    for (Flag flag : Flag.values()) {
      boolean used =
          flag.subcommands().isEmpty()
              || flag.subcommands().stream().anyMatch(Translator::supports);
      if (used && command.findOption(flag.option()) == null) {
        command.addOption(option(flag, subcommand));
      }
    }
  }

  private OptionSpec option(Flag flag, Supplier<Optional<Subcommand>> subcommand) {
    Optional<Help> help = help(flag);
    boolean isSwitch = flag.isSwitch(Subcommand.PUT);
    return OptionSpec.builder(flag.option())
        .type(isSwitch ? boolean.class : String.class)
        .paramLabel(help.map(Help::label).orElse("VALUE"))
        .description(help.map(text -> describe(flag, text)).orElse(""))
        .hidden(help.isEmpty())
        .userObject(help.map(Help::group).orElse(Heading.Group.GENERAL))
        // picocli would let a switch take the next word, and refuse a value that starts with a dash
        .preprocessor(
            (words, command, option, info) -> {
              boolean attached = "=".equals(info.get("separator"));
              if (!attached && flag.isSwitch(subcommand.get().orElse(Subcommand.PUT))) {
                given.put(flag, "true");
                return true;
              }
              if (!words.isEmpty()) {
                given.put(flag, words.pop());
                return true;
              }
              return false;
            })
        .build();
  }

  /** The flags that were given, with their values. */
  public Map<Flag, String> given() {
    return new EnumMap<>(given);
  }

  /** Adds the flags to the record of a command line. */
  public Invocation recordedIn(Invocation others, Subcommand subcommand) {
    List<Argument> arguments =
        others.arguments().stream()
            .filter(one -> given.keySet().stream().noneMatch(f -> f.option().equals(one.option())))
            .collect(Collectors.toCollection(ArrayList::new));
    given.forEach(
        (flag, value) -> {
          if (!flag.isSwitch(subcommand)) {
            arguments.add(new Argument(flag.option(), value));
          } else if (Arguments.isTrue(value)) {
            arguments.add(new Argument(flag.option(), null));
          }
        });
    // a key to read is no file, even if one has its name
    List<String> files =
        others.inputFiles().stream()
            .filter(file -> !arguments.contains(new Argument(null, file)))
            .toList();
    return new Invocation(others.command(), arguments, files);
  }

  private record Help(Heading.Group group, String label, String text) {}

  private static String describe(Flag flag, Help help) {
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
    return help.text()
        + (only.isEmpty() || flag == Flag.TOTAL ? "" : " For " + only + ".")
        + defaults;
  }

  /** Empty for a flag that is accepted only to say that it is refused or has no effect. */
  private static Optional<Help> help(Flag flag) {
    return switch (flag) {
      case CONNS -> load("N", "Number of gRPC connections, each to one member.");
      case CLIENTS -> load("N", "Number of concurrent requests.");
      case TARGET_LEADER -> load("", "Connect only to the leader, even if it is not an endpoint.");
      case TOTAL -> load("N", "Number of requests.");
      case RATE -> load("N", "Requests per second, or 0 for full speed.");
      case KEY_SIZE -> load("BYTES", "Size of each key, without the prefix of the run.");
      case VAL_SIZE -> load("BYTES", "Size of each value.");
      case KEY_SPACE_SIZE -> load("N", "Number of distinct keys.");
      case SEQUENTIAL_KEYS -> load("", "Write the keys in order instead of at random.");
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
      case PUT_RATE -> load("N", "Puts per second.");
      case STREAMS -> load("N", "Number of watch streams.");
      case WATCHERS_PER_STREAM -> load("N", "Number of watchers on each stream.");
      case PREVKV -> load("", "Include the previous value in each event.");
      case CHECK_HASHKV -> output("Print the hash of the first member's data.");
      case PRECISE -> output("Print all digits instead of four decimals.");
      case SAMPLE -> output("Print the latency and throughput of each second.");
      case REPORT_PERFDASH -> output("Write a perfdash file to $ARTIFACTS, or to _artifacts.");
      default -> Optional.empty();
    };
  }

  private static Optional<Help> load(String label, String text) {
    return Optional.of(new Help(Heading.Group.LOAD, label, text));
  }

  private static Optional<Help> output(String text) {
    return Optional.of(new Help(Heading.Group.OUTPUT, "", text));
  }
}
