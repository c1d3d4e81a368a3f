package org.etcdbench.cli;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.cli.options.Heading;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Groups the options in help output by {@link Heading}. */
final class GroupedHelp {
  private static final int NAMES_COLUMNS = 26;

  private GroupedHelp() {}

  /** Enables grouped help for a command and its subcommands. */
  static void addTo(CommandLine command) {
    command
        .getCommandSpec()
        .usageMessage()
        .abbreviateSynopsis(true)
        .sortOptions(false)
        .longOptionsMaxWidth(NAMES_COLUMNS)
        .parameterListHeading("%n")
        .commandListHeading("%nCommands:%n");
    command
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            help ->
                groups(help.commandSpec()).entrySet().stream()
                    .map(
                        group ->
                            "\n"
                                + group.getKey().title()
                                + ":\n"
                                + help.optionListExcludingGroups(group.getValue()))
                    .collect(Collectors.joining()));
    command.getSubcommands().values().forEach(GroupedHelp::addTo);
  }

  /** Returns the visible options of each group, in declaration order. */
  static Map<Heading.Group, List<OptionSpec>> groups(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden())
        .collect(Collectors.groupingBy(GroupedHelp::group, TreeMap::new, Collectors.toList()));
  }

  private static Heading.Group group(OptionSpec option) {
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
}
