package org.etcdbench.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.Version;
import org.etcdbench.cli.help.CommandHelp;
import org.etcdbench.cli.help.HelpSection;
import org.etcdbench.core.time.Time;
import picocli.CommandLine;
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
  static String page(CommandSpec command) {
    CommandHelp help = HelpPages.of(command);
    String name = command.qualifiedName("-");
    List<String> lines = new ArrayList<>();
    lines.add(
        ".TH "
            + name.toUpperCase(Locale.ROOT)
            + " 1 \"\" \"etcd-bench "
            + Version.text()
            + "\"\n.nh\n.ad l");
    lines.add(".SH NAME\n" + name + " \\- " + text(help.description()));
    lines.add(".SH SYNOPSIS\n" + text(help.synopsis()));
    lines.add(".SH EXAMPLES\n.nf");
    help.examples().forEach(example -> lines.add(text(example)));
    lines.add(".fi");
    Stream.of(help.operands(), help.topics(), help.optionSections(), help.exitCodes())
        .flatMap(List::stream)
        .forEach(section -> lines.addAll(section(section)));
    if (!command.subcommands().isEmpty()) {
      lines.add(".SH SEE ALSO");
      lines.add(
          command.subcommands().keySet().stream()
              .map(below -> text(name + "-" + below + "(1)"))
              .collect(Collectors.joining(",\n")));
    }
    return String.join("\n", lines) + "\n";
  }

  private static List<String> section(HelpSection section) {
    List<String> lines = new ArrayList<>();
    lines.add(".SH " + section.title().toUpperCase(Locale.ROOT));
    section
        .rows()
        .forEach(row -> lines.add(".TP\n.B " + text(row.term()) + "\n" + text(row.text())));
    section.notes().forEach(note -> lines.add(".PP\n" + text(note)));
    return lines;
  }

  private static String text(String words) {
    return "\\&" + words.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq");
  }
}
