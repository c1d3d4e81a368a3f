package org.etcdbench.cli;

import java.util.List;
import java.util.ListResourceBundle;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cli.benchmark.BenchmarkCommand;
import org.etcdbench.cli.benchmark.BenchmarkHelp;
import org.etcdbench.cli.disturb.DisturbCommand;
import org.etcdbench.cli.help.CommandHelp;
import org.etcdbench.cli.help.EventHelp;
import org.etcdbench.cli.help.TerminalHelp;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** Chooses the help page for a command line. */
final class HelpPages {
  private static final String SECTION = "page";

  private HelpPages() {}

  /** Replaces picocli's help for a command and its subcommands. */
  static void addTo(CommandLine root) {
    root.setHelpSectionKeys(List.of(SECTION))
        .setHelpSectionMap(Map.of(SECTION, HelpPages::requested))
        .setResourceBundle(new StandardOptions());
  }

  static CommandHelp of(CommandSpec command) {
    Object type = command.userObject();
    CommandHelp help =
        CommandHelp.of(
            command, type instanceof DisturbCommand ? List.of(EventHelp.section()) : List.of());
    return type instanceof BenchmarkCommand ? BenchmarkHelp.overview(help) : help;
  }

  /** Returns the page for a command's first argument, if that has one. */
  static Optional<CommandHelp> of(CommandSpec command, String argument) {
    return command.userObject() instanceof BenchmarkCommand
        ? BenchmarkHelp.of(of(command), argument)
        : Optional.empty();
  }

  private static String requested(Help request) {
    CommandSpec command = request.commandSpec();
    CommandHelp help =
        command.positionalParameters().stream()
            .flatMap(argument -> argument.stringValues().stream())
            .findFirst()
            .flatMap(argument -> of(command, argument))
            .orElseGet(() -> of(command));
    TerminalHelp writer = new TerminalHelp(request.ansi().enabled());
    // picocli does not record which name of an option was typed
    boolean complete =
        command.root().commandLine().getParseResult().expandedArgs().contains("--help");
    return complete ? writer.complete(help) : writer.brief(help);
  }

  /** Replaces the description that picocli gives {@code --help}. */
  private static final class StandardOptions extends ListResourceBundle {
    @Override
    protected Object[][] getContents() {
      return new Object[][] {
        {"mixinStandardHelpOptions.help", "Print a summary (-h) or the complete help (--help)."}
      };
    }
  }
}
