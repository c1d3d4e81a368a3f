package org.etcdbench.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.Version;
import org.etcdbench.core.time.Time;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** Generates man pages and completion scripts from the command definitions. */
final class Manual {
  private Manual() {}

  /** Writes {@code man/man1} and {@code completion} under the directory {@code args[0]}. */
  public static void main(String[] args) throws IOException {
    Path home = Path.of(args[0]);
    CommandLine root = Commands.all(new Surroundings(Map.of(), home, Time.SYSTEM));
    Path pages = Files.createDirectories(home.resolve("man/man1"));
    for (CommandSpec command : commands(root.getCommandSpec()).toList()) {
      Files.writeString(pages.resolve(command.qualifiedName("-") + ".1"), page(command));
    }
    Path scripts = Files.createDirectories(home.resolve("completion"));
    for (Shell shell : Shell.values()) {
      Files.writeString(scripts.resolve("etcd-bench." + shell), shell.completion(root));
    }
  }

  /** Returns a command and its subcommands, recursively. */
  static Stream<CommandSpec> commands(CommandSpec command) {
    return Stream.concat(
        Stream.of(command),
        command.subcommands().values().stream().flatMap(below -> commands(below.getCommandSpec())));
  }

  /** Renders a command's page in man(7) format. */
  private static String page(CommandSpec command) {
    String name = command.qualifiedName("-");
    List<String> lines = new ArrayList<>();
    lines.add(
        ".TH "
            + name.toUpperCase(Locale.ROOT)
            + " 1 \"\" \"etcd-bench "
            + Version.text()
            + "\"\n.nh\n.ad l");
    lines.add(".SH NAME\n" + name + " \\- " + text(command.usageMessage().description()));
    lines.add(
        ".SH SYNOPSIS\n"
            + text(
                new Help(command, Help.defaultColorScheme(Help.Ansi.OFF)).abbreviatedSynopsis()));
    command
        .positionalParameters()
        .forEach(one -> lines.add(item(one.paramLabel(), one.description())));
    if (!command.subcommands().isEmpty()) {
      lines.add(".SH COMMANDS");
    }
    command
        .subcommands()
        .forEach(
            (below, line) ->
                lines.add(
                    item(
                        name + "-" + below + "(1)",
                        line.getCommandSpec().usageMessage().description())));
    GroupedHelp.groups(command)
        .forEach(
            (group, options) -> {
              lines.add(".SH " + group.title().toUpperCase(Locale.ROOT));
              options.forEach(
                  option ->
                      lines.add(
                          item(
                              String.join(", ", option.names())
                                  + (option.arity().max() == 0 ? "" : " " + option.paramLabel()),
                              option.description())));
            });
    for (String line : command.usageMessage().footer()) {
      if (line.startsWith(" ")) {
        lines.add(text(line) + "\n.br");
      } else if (!line.isEmpty()) {
        String[] parts = line.split(":", 2);
        lines.add(
            ".SH "
                + parts[0].toUpperCase(Locale.ROOT)
                + (parts[1].isEmpty() ? "" : "\n" + text(parts[1])));
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static String item(String term, String... description) {
    return ".TP\n.B " + text(term) + "\n" + text(description);
  }

  private static String text(String... words) {
    return "\\&"
        + String.join(" ", words)
            .strip()
            .replace("%%", "%")
            .replace("\\", "\\e")
            .replace("-", "\\-")
            .replace("'", "\\(aq");
  }
}
