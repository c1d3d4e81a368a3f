package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.help.CommandHelp;
import org.etcdbench.cli.help.HelpSection;
import org.etcdbench.cli.help.HelpSection.Row;
import org.etcdbench.cli.help.OptionHelp;
import org.etcdbench.cli.help.TerminalHelp;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

/** {@code OptionReferenceTest} covers the wording of every option. */
class HelpTest {
  private static final Path GOLDEN = Path.of("src/test/resources/org/etcdbench/cli/help");
  private static final int SCREEN_LINES = 44;
  private static final CommandSpec ROOT = DocsTest.commandLine().getCommandSpec();
  private static final CommandSpec BENCHMARK = command("benchmark");

  private static CommandSpec command(String name) {
    return ROOT.subcommands().get(name).getCommandSpec();
  }

  private static List<String> terms(List<HelpSection> sections) {
    return sections.stream().flatMap(section -> section.rows().stream()).map(Row::term).toList();
  }

  static List<String> benchmarks() {
    return terms(HelpPages.of(BENCHMARK).operands());
  }

  static Stream<Named<CommandHelp>> pages() {
    return Stream.concat(
            Manual.commands(ROOT).map(HelpPages::of),
            benchmarks().stream().map(word -> HelpPages.of(BENCHMARK, word).orElseThrow()))
        .map(help -> Named.of(help.name(), help));
  }

  private static String[] words(String line) {
    return line.replaceFirst("^.*etcd-bench ", "").split(" ", -1);
  }

  private static String printed(String line) {
    CliRun run = CliRun.runBare(words(line)).endsWith(ExitCode.OK);
    assertThat(run.err()).isEmpty();
    return run.out();
  }

  @ParameterizedTest
  @CsvSource({
    "--help, root",
    "cluster -h, cluster-brief",
    "run -h, run-brief",
    "benchmark -h, benchmark-brief",
    "benchmark put -h, benchmark-put-brief",
    "benchmark table -h, benchmark-table-brief",
    "disturb --help, disturb"
  })
  void printsTheGoldenPage(String line, String name) throws IOException {
    Path file = GOLDEN.resolve(name + ".txt");
    if (System.getProperty("golden.write") != null) {
      Files.writeString(file, printed(line));
    }

    assertThat(file).hasContent(printed(line));
  }

  @Test
  void listsEachCommandOnceAndOnOneLine() {
    for (CommandSpec parent : List.of(ROOT, command("cluster"))) {
      List<HelpSection> tasks = HelpPages.of(parent).operands();

      assertThat(terms(tasks)).containsExactlyInAnyOrderElementsOf(parent.subcommands().keySet());
      assertThat(printed(parent.qualifiedName() + " -h"))
          .contains(tasks.stream().flatMap(task -> task.rows().stream()).map(Row::text).toList());
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void briefHelpFitsOneScreenWithTheExamplesAndCommonOptions(CommandHelp help) {
    String text = printed(help.name() + " -h");

    assertThat(text.lines())
        .hasSizeLessThanOrEqualTo(SCREEN_LINES)
        .allMatch(line -> line.length() <= 80);
    assertThat(text).contains(help.examples());
    assertThat(help.commonOptions())
        .allSatisfy(name -> assertThat(text).containsPattern("\n  " + name + "[ ,\n]"));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void completeHelpHasTheExamplesFirstAndEveryOptionWithoutASplitWord(CommandHelp help) {
    String text = printed(help.name() + " --help");
    List<String> expected = new ArrayList<>(help.examples());
    help.topics().forEach(topic -> expected.addAll(topic.notes()));
    help.options().forEach(option -> expected.add(option.description()));

    assertThat(text.replaceAll("\\s+", " ")).containsSubsequence(expected);
    assertThat(text.lines()).allMatch(line -> line.length() <= 80);
    assertThat(printed(help.name().replace("etcd-bench", "help"))).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"upgrade=3.5.16", "'put.p99<500ms'", "-p members=3,5", "256 MiB", "'cluster up'"})
  void aValueStaysOnOneLineWhereverItStarts(String value) {
    for (int column = 60; column <= 80; column++) {
      String description = "x".repeat(column) + " " + value;
      CommandHelp help =
          new CommandHelp(
              "a",
              "a",
              description,
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of());

      assertThat(new TerminalHelp(false).complete(help)).contains(value);
    }
  }

  @Test
  void colourDoesNotChangeTheLayout() {
    CommandHelp help = HelpPages.of(command("run"));
    String coloured = new TerminalHelp(true).complete(help);

    assertThat(coloured.replaceAll("\u001b\\[\\d*m", ""))
        .isNotEqualTo(coloured)
        .isEqualTo(new TerminalHelp(false).complete(help));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyExampleIsAValidCommandLine(CommandHelp help) {
    for (String example : help.examples()) {
      String call =
          example.substring(example.indexOf("etcd-bench ")).replaceAll("'|\\)$| [|>] .*", "");

      assertThat(
              ROOT.commandLine()
                  .parseArgs(HostOptions.keepingFileNames(words(call)))
                  .hasSubcommand())
          .isTrue();
      if (call.startsWith("etcd-bench benchmark")) {
        assertThat(takesEffect(call)).as(call).isTrue();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("benchmarks")
  @QuickSystemTest
  void aBenchmarkListsExactlyTheFlagsThatTakeEffect(String subcommand) {
    List<OptionHelp> shown = HelpPages.of(BENCHMARK, subcommand).orElseThrow().options();
    Subcommand defaults = Subcommand.labelled(subcommand).orElse(Subcommand.PUT);
    String call =
        "benchmark --endpoints=127.0.0.1:1 "
            + subcommand
            + (defaults == Subcommand.RANGE ? " a b " : " ");
    for (OptionHelp option : HelpPages.of(BENCHMARK).options()) {
      Optional<Flag> flag = Flag.labelled(option.names().get(0).substring(2));
      if (flag.isPresent()
          && Set.of(Heading.Group.LOAD, Heading.Group.OUTPUT).contains(option.group())) {
        String value = flag.get().defaultOf(defaults);
        String line = call + flag.get().option() + "=" + (value.isEmpty() ? "x" : value);
        if (flag.get() == Flag.COMPACT_INDEX_DELTA) {
          line += " --compact-interval=1s";
        }

        assertThat(shown.stream().anyMatch(one -> one.names().equals(option.names())))
            .as(line)
            .isEqualTo(takesEffect(line));
      }
    }
  }

  private static boolean takesEffect(String benchmark) {
    CliRun run = CliRun.runBare(words(benchmark + " --print-profile"));
    return run.code() == ExitCode.OK && !run.err().contains("has no effect");
  }

  @Test
  void aBenchmarkHasTheSameHelpWhereverItsFlagsStand() {
    assertThat(printed("benchmark --help --conns 5 range foo"))
        .isEqualTo(printed("benchmark range --help"));
  }

  @Test
  void everyEventOfTheTableParsesAsItsAction() {
    assertThat(terms(HelpPages.of(command("disturb")).topics()))
        .map(
            term ->
                term.replaceAll("[\\[\\]]", "")
                    .replace("MEMBER", "m2")
                    .replace("=VERSION", "=3.5.16")
                    .replace("=DURATION", "=5s")
                    .replace("=N", "=100"))
        .map(event -> DisturbEvent.parse(event).action())
        .containsExactly(Action.values());
  }

  @Test
  void theManPageHasTheSectionsOfTheCompleteHelp() {
    assertThat(Manual.page(command("disturb")))
        .containsSubsequence(
            ".SH SYNOPSIS",
            ".SH EXAMPLES",
            ".SH EVENTS",
            ".SH OPTIONS",
            ".SH GENERAL",
            ".SH EXIT CODES");
  }

  @ParameterizedTest
  @CsvSource({"help runn, runn", "help benchmark putt, putt", "help run quick, quick"})
  void refusesHelpForAnUnknownCommand(String line, String word) {
    assertThat(CliRun.runBare(words(line)).endsWith(ExitCode.USAGE).err())
        .contains("'" + word + "'");
  }
}
