package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.contract.ApiList;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Checks commands, options and exit codes against the released ones in {@code config/api}. */
class PublicCommandsTest {
  private static final String EXIT_CODES = "exit codes";
  private static final String REQUIRED = " (required)";

  @Test
  void hasAllCommandsOptionsAndExitCodesThatWereReleasedAndListsWhatIsNew() throws Exception {
    Map<String, Set<String>> offered = new TreeMap<>();
    collect(commandLine(), offered);
    offered.put(EXIT_CODES, exitCodes());

    ApiList.named("commands")
        .requireMatch(
            offered,
            offered,
            "Scripts use it. An option or command with a new name keeps the old one as another name"
                + " of it; what an exit code means stays.");
  }

  @Test
  void demandsNoOptionThatReleasedCommandsCouldDoWithout() throws IOException {
    Map<String, Set<String>> released = ApiList.named("commands").released();
    Map<String, Set<String>> offered = new TreeMap<>();
    collect(commandLine(), offered);

    released.forEach(
        (command, lines) ->
            assertThat(offered.getOrDefault(command, Set.of()))
                .filteredOn(line -> line.endsWith(REQUIRED))
                .as("%s is released: scripts call it without a new option", command)
                .isSubsetOf(lines));
  }

  private static void collect(CommandLine command, Map<String, Set<String>> offered) {
    Set<String> lines = new TreeSet<>();
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String name : option.names()) {
        lines.add(name + value(option) + (option.required() ? REQUIRED : ""));
      }
    }
    if (!command.getCommandSpec().positionalParameters().isEmpty()) {
      lines.add("arguments");
    }
    offered.put(command.getCommandSpec().qualifiedName(), lines);
    // includes aliases, such as former names
    command
        .getSubcommands()
        .forEach(
            (name, subcommand) -> {
              collect(subcommand, offered);
              String own = subcommand.getCommandSpec().qualifiedName();
              String named = command.getCommandSpec().qualifiedName() + " " + name;
              offered.put(named, offered.get(own));
            });
  }

  private static String value(OptionSpec option) {
    if (option.arity().max() == 0) {
      return "";
    }
    return option.arity().min() == 0 ? "[=VALUE]" : " VALUE";
  }

  private static Set<String> exitCodes() throws IllegalAccessException {
    Set<String> codes = new LinkedHashSet<>();
    for (Field code : ExitCode.class.getDeclaredFields()) {
      codes.add(code.getInt(null) + " " + code.getName().toLowerCase(Locale.ROOT));
    }
    return codes;
  }

  private static CommandLine commandLine() {
    PrintWriter nowhere = new PrintWriter(new StringWriter());
    return new Cli(new Surroundings(Map.of(), Repo.root(), Time.SYSTEM), nowhere, nowhere)
        .commandLine();
  }
}
