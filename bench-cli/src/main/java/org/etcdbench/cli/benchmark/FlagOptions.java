package org.etcdbench.cli.benchmark;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The flags of etcd's {@code benchmark} as the options of one command. As in the original, every
 * flag may precede or follow the subcommand, and the last of a repeated flag counts.
 */
final class FlagOptions {
  private final Map<Flag, String> given = new EnumMap<>(Flag.class);

  /**
   * Adds the flags that the command does not declare itself.
   *
   * @param subcommand the subcommand, if the parser has reached it
   */
  void addTo(CommandSpec command, Supplier<Optional<Subcommand>> subcommand) {
    command.parser().overwrittenOptionsAllowed(true);
    for (Flag flag : Flag.values()) {
      boolean used =
          flag.subcommands().isEmpty()
              || flag.subcommands().stream().anyMatch(Translator::supports);
      if (used && !command.optionsMap().containsKey(flag.option())) {
        command.addOption(option(flag, subcommand));
      }
    }
  }

  private OptionSpec option(Flag flag, Supplier<Optional<Subcommand>> subcommand) {
    Optional<FlagHelp> help = FlagHelp.of(flag);
    boolean isSwitch = flag.isSwitch(Subcommand.PUT);
    return OptionSpec.builder(flag.option())
        .type(isSwitch ? boolean.class : String.class)
        .paramLabel(help.map(FlagHelp::label).orElse("VALUE"))
        .description(help.map(text -> text.forAllSubcommands(flag)).orElse(""))
        .hidden(help.isEmpty())
        .userObject(help.map(FlagHelp::group).orElse(Heading.Group.GENERAL))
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
  Map<Flag, String> given() {
    return new EnumMap<>(given);
  }

  /** Adds the flags to the record of a command line. */
  Invocation recordedIn(Invocation others, Subcommand subcommand) {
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
}
