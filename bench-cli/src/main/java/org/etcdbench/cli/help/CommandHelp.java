package org.etcdbench.cli.help;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.cli.help.HelpSection.Row;
import org.etcdbench.cli.options.Heading;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The content of a command's help and man page.
 *
 * @param name the words that select the command, such as {@code etcd-bench cluster up}
 * @param operands its subcommands or arguments
 * @param topics further tables, which {@code -h} omits
 * @param commonOptions the names of the options that {@code -h} shows
 */
public record CommandHelp(
    String name,
    String synopsis,
    String description,
    List<String> examples,
    List<HelpSection> operands,
    List<HelpSection> topics,
    List<OptionHelp> options,
    List<String> commonOptions,
    List<HelpSection> exitCodes) {

  /** Reads the help from the command's annotations, which must include {@link Usage}. */
  public static CommandHelp of(CommandSpec command, List<HelpSection> topics) {
    Usage usage =
        Objects.requireNonNull(command.userObject().getClass().getAnnotation(Usage.class));
    return new CommandHelp(
        command.qualifiedName(),
        new Help(command, Help.defaultColorScheme(Help.Ansi.OFF)).abbreviatedSynopsis().strip(),
        plain(command.usageMessage().description()),
        List.of(usage.examples()),
        command.subcommands().isEmpty() ? arguments(command) : CommandList.of(command),
        topics,
        OptionHelp.allOf(command),
        List.of(usage.commonOptions()),
        HelpSection.unlessEmpty(
            "Exit codes",
            Stream.of(usage.exitCodes())
                .map(exit -> new Row(Integer.toString(exit.code()), exit.meaning()))
                .toList()));
  }

  private static List<HelpSection> arguments(CommandSpec command) {
    return HelpSection.unlessEmpty(
        "Arguments",
        command.positionalParameters().stream()
            .map(one -> new Row(one.paramLabel(), plain(one.description())))
            .toList());
  }

  /** Converts a description of picocli, which is a format string. */
  static String plain(String... description) {
    return String.join(" ", description).replace("%%", "%");
  }

  /** Returns all options, with a section for each group. */
  public List<HelpSection> optionSections() {
    return Stream.of(Heading.Group.values())
        .flatMap(group -> HelpSection.unlessEmpty(group.title(), rows(group)).stream())
        .toList();
  }

  private List<Row> rows(Heading.Group group) {
    return options.stream().filter(one -> one.group() == group).map(OptionHelp::row).toList();
  }

  List<HelpSection> commonOptionSections() {
    return HelpSection.unlessEmpty(
        "Common options",
        commonOptions.stream()
            .flatMap(common -> options.stream().filter(one -> one.names().contains(common)))
            .map(OptionHelp::row)
            .toList());
  }
}
