package org.etcdbench.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The shells with completion support. picocli generates the bash script, but no script that zsh or
 * fish can autoload.
 */
enum Shell {
  BASH,
  ZSH,
  FISH;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  String completion(CommandLine root) {
    return switch (this) {
      case BASH -> AutoComplete.bash(root.getCommandName(), root);
      case ZSH ->
          "#compdef etcd-bench\n"
              + each(root, Shell::zsh)
              + "if [[ $funcstack[1] = _etcd-bench ]]; then _etcd-bench; else compdef _etcd-bench etcd-bench; fi\n";
      case FISH -> each(root, Shell::fish);
    };
  }

  private static String each(CommandLine root, Function<CommandSpec, String> script) {
    return Manual.commands(root.getCommandSpec()).map(script).collect(Collectors.joining());
  }

  private static String zsh(CommandSpec command) {
    String function = "_" + command.qualifiedName("_");
    List<String> words = new ArrayList<>();
    for (OptionSpec option : command.options()) {
      String rest =
          "["
              + brief(option.description())
              + "]"
              + (option.arity().max() == 0 ? "" : ":value:_files");
      Stream.of(option.names()).forEach(name -> words.add("'*" + name + rest + "'"));
    }
    String below = "";
    if (command.subcommands().isEmpty()) {
      words.add("'*:argument:{compadd -- " + candidates(command) + "; _files}'");
    } else {
      words.add(
          "'1:command:("
              + String.join(" ", command.subcommands().keySet())
              + ")' '*::argument:->below'");
      below = "  [[ $state != below ]] || _call_function - " + function + "_$line[1]\n";
    }
    return function
        + "() {\n  local state line\n  _arguments "
        + String.join(" \\\n    ", words)
        + "\n"
        + below
        + "}\n";
  }

  private static String fish(CommandSpec command) {
    List<String> conditions = new ArrayList<>();
    for (CommandSpec at = command; at.parent() != null; at = at.parent()) {
      conditions.add("__fish_seen_subcommand_from " + at.name());
    }
    if (!command.subcommands().isEmpty()) {
      conditions.add(
          "not __fish_seen_subcommand_from " + String.join(" ", command.subcommands().keySet()));
    }
    List<String> lines = new ArrayList<>();
    command
        .subcommands()
        .forEach(
            (name, below) ->
                lines.add(
                    "-f -a "
                        + name
                        + " -d '"
                        + brief(below.getCommandSpec().usageMessage().description())
                        + "'"));
    for (OptionSpec option : command.options()) {
      lines.add(
          Stream.of(option.names())
                  .map(
                      name ->
                          name.startsWith("--")
                              ? "-l " + name.substring(2)
                              : "-s " + name.substring(1))
                  .collect(Collectors.joining(" "))
              + (option.arity().max() == 0 ? "" : " -r")
              + " -d '"
              + brief(option.description())
              + "'");
    }
    if (!candidates(command).isEmpty()) {
      lines.add("-a '" + candidates(command) + "'");
    }
    return lines.stream()
        .map(
            line ->
                "complete -c etcd-bench -n '"
                    + String.join("; and ", conditions)
                    + "' "
                    + line
                    + "\n")
        .collect(Collectors.joining());
  }

  private static String candidates(CommandSpec command) {
    return command.positionalParameters().stream()
        .map(ArgSpec::completionCandidates)
        .filter(Objects::nonNull)
        .map(names -> String.join(" ", names))
        .collect(Collectors.joining(" "));
  }

  /** Returns the first sentence, without shell metacharacters. */
  private static String brief(String... description) {
    return String.join(" ", description)
        .replaceFirst("[.;]( .*|$)", "")
        .replaceAll("['\\[\\]\\\\$]", "");
  }
}
