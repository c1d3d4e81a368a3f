package org.etcdbench.cli.help;

import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cli.options.Heading;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * An option as the help, the man page and the reference show it.
 *
 * @param names the shortest first
 * @param argument the label of its value; empty for a switch
 */
public record OptionHelp(
    Heading.Group group, List<String> names, Optional<String> argument, String description) {
  public OptionHelp {
    names = List.copyOf(names);
  }

  /** Returns the visible options, ordered by group and then as they are declared. */
  public static List<OptionHelp> allOf(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden())
        .map(OptionHelp::of)
        .sorted(Comparator.comparing(OptionHelp::group))
        .toList();
  }

  private static OptionHelp of(OptionSpec option) {
    String list =
        option.splitRegex().isEmpty() || option.paramLabel().endsWith("...") ? "" : ",...";
    return new OptionHelp(
        groupOf(option),
        Stream.of(option.names()).sorted(Comparator.comparingInt(String::length)).toList(),
        option.arity().max() == 0 ? Optional.empty() : Optional.of(option.paramLabel() + list),
        CommandHelp.plain(option.description()));
  }

  private static Heading.Group groupOf(OptionSpec option) {
    if (option.userObject() instanceof Heading.Group group) {
      return group;
    }
    if (option.usageHelp()
        || option.versionHelp()
        || !(option.userObject() instanceof Field field)) {
      return Heading.Group.GENERAL;
    }
    return Optional.ofNullable(field.getAnnotation(Heading.class))
        .or(() -> Optional.ofNullable(field.getDeclaringClass().getAnnotation(Heading.class)))
        .map(Heading::value)
        .orElse(Heading.Group.COMMON);
  }

  HelpSection.Row row() {
    return new HelpSection.Row(
        String.join(", ", names) + argument.map(label -> " " + label).orElse(""), description);
  }
}
