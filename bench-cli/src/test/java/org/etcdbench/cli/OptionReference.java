package org.etcdbench.cli;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cli.help.OptionHelp;
import org.etcdbench.cli.options.Heading;
import picocli.CommandLine.Model.CommandSpec;

/** Renders {@code docs/reference/options.md} from the picocli model. */
final class OptionReference {
  private static final String INTRODUCTION =
      """
      <!-- Generated from the code by OptionReferenceTest; do not edit. To update it, run: \
      mvn test -pl bench-cli -am -Dtest=OptionReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dgolden.write -->

      # Options

      This page describes each option as `etcd-bench COMMAND --help` does, which also has \
      examples. Options that several commands \
      accept are listed once, under [Shared options](#shared-options), and every command accepts \
      the [general](#general) ones. For exit codes, see [Commands](commands.md#exit-codes).
      """;

  private static final String TABLE = "\n| Option | Description |\n|---|---|\n";

  /** Quoted text, flags, paths and variables, which Markdown should show as code. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?<![\\w'])'([^']+)'(?!\\w)|(?<=^|[ (])(-p \\S+=\\S*\\w|-o json|--cluster docker|--format html|-p(?= )"
              + "|--[a-z][a-z-]*|[~/$][\\w./-]*[\\w/]|\\*|\\?)");

  /** An option as the page shows it. Options with equal rows count as the same option. */
  private record Row(Heading.Group heading, String names, String argument, String description) {
    String markdown() {
      return "| " + (names + " " + argument).strip() + " | " + description + " |\n";
    }
  }

  private final List<CommandSpec> commands;

  /** The commands that accept each option. */
  private final Map<Row, List<CommandSpec>> users = new LinkedHashMap<>();

  OptionReference(CommandSpec root) {
    commands = Manual.commands(root).toList();
    for (CommandSpec command : commands) {
      rows(command)
          .forEach(row -> users.computeIfAbsent(row, key -> new ArrayList<>()).add(command));
    }
  }

  String page() {
    return INTRODUCTION
        + commands.stream().map(this::section).collect(joining())
        + "\n## Shared options\n"
        + Stream.of(Heading.Group.values()).map(this::sharedSection).collect(joining());
  }

  private String section(CommandSpec command) {
    String usage = HelpPages.of(command).synopsis();
    String own =
        Stream.concat(
                command.positionalParameters().stream()
                    .map(
                        one ->
                            new Row(
                                Heading.Group.COMMON,
                                "",
                                code(one.paramLabel()),
                                prose(one.description()))),
                rows(command).stream().filter(row -> !shared(row)))
            .map(Row::markdown)
            .collect(joining());
    String shared =
        Stream.of(Heading.Group.values())
            .filter(group -> group != Heading.Group.GENERAL)
            .flatMap(group -> reference(command, group).stream())
            .collect(joining("; "));
    return "\n## "
        + name(command)
        + "\n\n"
        + code(usage)
        + "\n\n"
        + prose(command.usageMessage().description())
        + "\n"
        + (own.isEmpty() ? "" : TABLE + own)
        + (shared.isEmpty() ? "" : "\nShared options: " + shared + ".\n");
  }

  /** Links to a group, and lists the options if the command accepts only part of the group. */
  private Optional<String> reference(CommandSpec command, Heading.Group group) {
    List<Row> all = sharedRows(group);
    List<Row> accepted = all.stream().filter(rows(command)::contains).toList();
    if (accepted.isEmpty()) {
      return Optional.empty();
    }
    String anchor = title(group).toLowerCase(Locale.ROOT).replace(' ', '-');
    String which =
        accepted.equals(all)
            ? ""
            : accepted.stream().map(Row::names).collect(joining(", ", " (", ")"));
    return Optional.of("[" + title(group) + "](#" + anchor + ")" + which);
  }

  private String sharedSection(Heading.Group group) {
    List<Row> rows = sharedRows(group);
    if (rows.isEmpty()) {
      return "";
    }
    return "\n### "
        + title(group)
        + "\n"
        + TABLE
        + rows.stream().map(this::sharedRow).collect(joining());
  }

  /** Names the commands only if another row of the group describes an option of the same name. */
  private String sharedRow(Row row) {
    if (sharedRows(row.heading()).stream()
            .filter(other -> other.names().equals(row.names()))
            .count()
        == 1) {
      return row.markdown();
    }
    String accepting =
        users.getOrDefault(row, List.of()).stream()
            .map(OptionReference::name)
            .collect(joining(", "));
    return new Row(
            row.heading(),
            row.names(),
            row.argument(),
            "For " + accepting + ": " + row.description())
        .markdown();
  }

  private List<Row> sharedRows(Heading.Group group) {
    return users.keySet().stream().filter(row -> row.heading() == group && shared(row)).toList();
  }

  private boolean shared(Row row) {
    return users.getOrDefault(row, List.of()).size() > 1;
  }

  private static List<Row> rows(CommandSpec command) {
    return OptionHelp.allOf(command).stream().map(OptionReference::row).toList();
  }

  private static Row row(OptionHelp option) {
    return new Row(
        option.group(),
        option.names().stream().map(OptionReference::code).collect(joining("/")),
        option.argument().map(OptionReference::code).orElse(""),
        prose(option.description()));
  }

  private static String name(CommandSpec command) {
    return command.qualifiedName().replaceFirst("^etcd-bench ", "");
  }

  private static String title(Heading.Group group) {
    return group == Heading.Group.COMMON ? "Common" : group.title();
  }

  private static String code(String text) {
    return "`" + text.replace("|", "\\|") + "`";
  }

  private static String prose(String... lines) {
    String text = String.join(" ", lines).replace("%%", "%").replace("|", "\\|");
    return CODE.matcher(text).replaceAll("`$1$2`");
  }
}
