package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Runs the documented commands, with fixtures for their placeholders. {@code mine.yaml} is a user's
 * profile, and {@code results/...} a user's result unless it is in {@code results/reference/}.
 * {@code results/<earlier>} is an older result, {@code results/nightly} contains both, {@code
 * results/<newer>} uses another etcd version, and {@code results/<imported>} is the imported sample
 * table. {@code reports} and {@code nightly.csv} are output paths.
 */
class DocsTest {
  private static final CommandLine PARSER = commandLine();

  /** One client and a fixed request count, so Little's law holds even on a busy machine. */
  private static final Map<String, String> SHORT =
      Map.of(
          "load", "1/1",
          "generator-warmup", "0s",
          "warmup.requests", "1000",
          "measurement.requests", "2000");

  private static final Set<String> REPLACED_OPTIONS = Set.of("--driver", "--runs", "--out");

  /** Options that need real members. */
  private static final Set<String> LEFT_OUT = Set.of("--tls", "--auth");

  private static final Set<String> REPLACED_KEYS =
      Set.of("runs", "load", "conns", "clients", "rate", "arrival", "generator-warmup");

  /** Pages whose commands illustrate options instead of performing a task. */
  private static final Pattern REFERENCE_PAGES = Pattern.compile("docs/(reference|design)/.*\\.md");

  private static final Pattern VERSION = Pattern.compile("\\b3\\.\\d+\\.\\d+\\b");

  /** Arguments that need real members, run until a time limit, or run nothing. */
  private static final Pattern NOT_WITH_LOOPBACK =
      Pattern.compile(
          "--(hosts|endpoints|resume|precision|max-time|dry-run)|docker.*|kubernetes|storage|(db-size|compact-interval)=.*|etcd\\.(env|flags)\\..*");

  @TempDir private static Path directory;
  private static Path mine;
  private static Path earlier;
  private static Path result;
  private static Path newer;
  private static Path imported;

  @BeforeAll
  static void makeTwoResults() throws IOException {
    mine =
        Files.copy(
            Repo.root().resolve("profiles").resolve("quick.yaml"), directory.resolve("mine.yaml"));
    Path results = directory.resolve("results");
    List<String> run = new ArrayList<>(List.of("run", "quick", "--out", results.toString()));
    run.addAll(shortened());
    CliRun.runBare(run.toArray(String[]::new)).endsWith(ExitCode.OK);
    CliRun.runBare(run.toArray(String[]::new)).endsWith(ExitCode.OK);
    earlier = Repo.list(results).get(0);
    result = Repo.list(results).get(1);
    newer = withAnotherEtcd(result);
    Path kept = directory.resolve("by-hand");
    String table = Repo.root().resolve("docs/examples/hand-made-table.md").toString();
    CliRun.runBare("import", table, "--out", kept.toString()).endsWith(ExitCode.OK);
    imported = Repo.list(kept).get(0);
    for (String name : List.of("snapshot.db", "m1.db", "m2.db")) {
      Fixtures.snapshot(name, directory);
    }
    CliRun.runBare(
            "logs", resolved("docs/examples/large-lists.log"), "--profile", resolved("slow.yaml"))
        .endsWith(ExitCode.OK);
    Files.writeString(
        directory.resolve("cell.yaml"),
        CliRun.runBare("benchmark", "--members=1", "--print-profile", "--clients=32", "txn-mixed")
            .out());
  }

  private static Path withAnotherEtcd(Path result) throws IOException {
    Path other = Files.createDirectories(directory.resolve("newer").resolve("newer"));
    String json = Files.readString(result.resolve("run.json"));
    String changed = json.replaceFirst("\"etcdVersion\": \"[^\"]*\"", "\"etcdVersion\": \"3.6.4\"");
    assertThat(changed).isNotEqualTo(json);
    Files.writeString(other.resolve("run.json"), changed);
    return other;
  }

  static Stream<DocLines.Call> calls() {
    Set<List<String>> seen = new HashSet<>();
    return DocLines.calls().filter(call -> seen.add(call.args()));
  }

  static Stream<DocLines.Shown> shown() {
    return DocLines.shown();
  }

  @ParameterizedTest
  @MethodSource("shown")
  void printsWhatTheDocumentsShow(DocLines.Shown shown) {
    List<String> args =
        new ArrayList<>(shown.call().args().stream().map(DocsTest::resolved).toList());
    String out = directory.resolve("shown").toString();
    if (args.get(0).equals("import")) {
      args.addAll(List.of("--out", out));
    }
    CliRun run = CliRun.runBare(args.toArray(String[]::new)).endsWith(ExitCode.OK);

    // the documents have relative paths, and no --out
    String err = run.err().replace(Repo.root() + "/", "").replace(" --out " + out, "");
    List<String> lines = Stream.concat(err.lines(), run.out().lines()).toList();
    if (System.getProperty("golden.write") != null) {
      DocLines.replace(shown, lines);
      return;
    }
    assertThat(lines).containsSequence(shown.lines());
  }

  @ParameterizedTest
  @MethodSource("calls")
  void doesWhatTheDocumentsTellToType(DocLines.Call call) throws IOException {
    List<String> args = call.args().stream().map(DocsTest::resolved).toList();
    if (args.contains("--hosts")) {
      PARSER.parseArgs(HostOptions.keepingFileNames(args.toArray(String[]::new)));
    } else if (args.get(0).equals("benchmark")) {
      CliRun.runBare(
              Stream.concat(args.stream(), Stream.of("--print-profile")).toArray(String[]::new))
          .endsWith(ExitCode.OK);
    } else if (List.of("capacity", "capture", "cluster", "disturb", "preflight")
            .contains(args.get(0))
        || args.contains("--endpoints")
        || (args.get(0).equals("diagnose") && args.contains("--prometheus"))) {
      // integration tests run these commands on real members
      PARSER.parseArgs(args.toArray(String[]::new));
    } else if (args.get(0).equals("predict") && !args.get(1).contains("reference")) {
      // loopback results have no member metrics to predict from
      PARSER.parseArgs(args.toArray(String[]::new));
    } else if (args.get(0).equals("compare") && args.contains("db-size")) {
      // loopback results have no database
      CliRun.runBare(args.toArray(String[]::new)).endsWith(ExitCode.NOT_COMPARABLE);
    } else if (args.get(0).equals("import")) {
      List<String> all = new ArrayList<>(args);
      all.addAll(List.of("--out", directory.resolve("imported").toString()));
      CliRun.runBare(all.toArray(String[]::new)).endsWith(ExitCode.OK);
    } else if (args.contains("--baseline")) {
      // two results are too few to estimate the normal variation
      CliRun.runBare(args.toArray(String[]::new)).endsWith(ExitCode.INCONCLUSIVE);
    } else if (!args.get(0).equals("run")) {
      CliRun.runBare(args.toArray(String[]::new)).endsWith(ExitCode.OK);
    } else if (args.contains("--resume")) {
      PARSER.parseArgs(args.toArray(String[]::new));
    } else {
      Assumptions.assumeTrue(OS.LINUX.isCurrentOs() || !args.contains("regression"), "needs Linux");
      List<String> dry = new ArrayList<>(args);
      dry.remove("--dry-run");
      dry.add("--dry-run");
      CliRun run = CliRun.runWith(cacheWithVersionsOf(args), dry.toArray(String[]::new));
      assertThat(run.endsWith(ExitCode.OK).err())
          .doesNotContain(" ignores ", "No test uses", "No member gets");
    }
  }

  static Stream<List<String>> runsWithoutMembers() {
    return calls()
        .map(DocLines.Call::args)
        .filter(args -> args.get(0).equals("run") && !takesTurns(args))
        .filter(args -> args.stream().noneMatch(NOT_WITH_LOOPBACK.asMatchPredicate()))
        .map(args -> withoutMembers(args.stream().map(DocsTest::resolved).toList()))
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("runsWithoutMembers")
  @QuickSystemTest
  void documentedRunsSucceedInShortenedForm(List<String> args) {
    CliRun.runBare(args.toArray(String[]::new)).endsWith(ExitCode.OK);
  }

  /** Creates stub binaries, since a dry run of events only queries their versions. */
  private static Map<String, String> cacheWithVersionsOf(List<String> args) throws IOException {
    Path cache = Files.createTempDirectory(directory, "cache");
    Matcher version =
        VERSION.matcher(
            EtcdBinaries.DEFAULT_VERSION + " " + EtcdBinaries.COMPACTING_VERSION + " " + args);
    while (version.find()) {
      Path etcd = Files.createDirectories(cache.resolve("etcd/" + version.group())).resolve("etcd");
      Files.writeString(etcd, "#!/bin/sh\necho 'etcd Version: " + version.group() + "'\n");
      assertThat(etcd.toFile().setExecutable(true)).isTrue();
    }
    return Map.of("ETCD_BENCH_CACHE", cache.toString());
  }

  /** Whether the command compares cluster variants, which needs real members. */
  private static boolean takesTurns(List<String> args) {
    return args.contains("--against")
        || args.stream().anyMatch(arg -> arg.matches("\\d\\.\\d.*,.*|/.*/etcd,/.*"));
  }

  /** Shortens a documented command and makes it run without members. */
  private static List<String> withoutMembers(List<String> args) {
    List<String> all = new ArrayList<>();
    for (Iterator<String> words = args.iterator(); words.hasNext(); ) {
      String word = words.next();
      String value = word.equals("-p") || REPLACED_OPTIONS.contains(word) ? words.next() : "";
      if (word.equals("-p") && !replaced(value.substring(0, value.indexOf('=')))) {
        all.addAll(List.of(word, value));
      } else if (value.isEmpty() && !LEFT_OUT.contains(word)) {
        all.add(word);
      }
    }
    all.addAll(List.of("--out", directory.resolve("runs").toString()));
    all.addAll(shortened());
    return all;
  }

  private static boolean replaced(String key) {
    return REPLACED_KEYS.contains(key)
        || key.startsWith("warmup.")
        || key.startsWith("measurement.");
  }

  private static List<String> shortened() {
    List<String> args = new ArrayList<>(List.of("--driver", "loopback", "--runs", "1"));
    SHORT.forEach((key, value) -> args.addAll(List.of("-p", key + "=" + value)));
    return args;
  }

  private static String resolved(String word) {
    Path inRepo = Repo.root().resolve(word);
    if (word.equals("mine.yaml")) {
      return mine.toString();
    }
    if (word.equals("results") || word.equals("results/nightly")) {
      return String.valueOf(result.getParent());
    }
    if (Set.of(
                "nightly.csv",
                "trend.html",
                "timeline.html",
                "slow.yaml",
                "grow.yaml",
                "cell.yaml",
                "snapshot.html")
            .contains(word)
        || word.endsWith(".db")) {
      return directory.resolve(word).toString();
    }
    if (word.equals("results/<newer>")) {
      return newer.toString();
    }
    if (word.equals("results/<imported>")) {
      return imported.toString();
    }
    if (word.equals("results/<earlier>")) {
      return earlier.toString();
    }
    if (word.startsWith("results/") && word.endsWith(".csv")) {
      return result.resolve("results.csv").toString();
    }
    if (word.startsWith("results/")) {
      boolean committed = word.startsWith("results/reference/") && Files.exists(inRepo);
      return (committed ? inRepo : result).toString();
    }
    if (word.equals("reports")) {
      return directory.resolve("reports").toString();
    }
    boolean ours = word.startsWith("profiles/") || word.startsWith("docs/");
    return ours ? inRepo.toString() : word;
  }

  @Test
  void theDocumentsNameEveryCommandAndOption() {
    String all = DocLines.files().stream().map(DocLines::text).collect(Collectors.joining("\n"));
    Set<String> words = new HashSet<>(List.of(all.split("[^\\w-]+", -1)));
    CommandLine root = commandLine();

    assertThat(root.getSubcommands().keySet())
        .allSatisfy(name -> assertThat(all).contains("etcd-bench " + name));
    CommandLine cluster = root.getSubcommands().get("cluster");
    assertThat(cluster.getSubcommands().keySet())
        .allSatisfy(name -> assertThat(all).contains("etcd-bench cluster " + name));
    assertThat(
            Stream.of(
                    Stream.of(root),
                    root.getSubcommands().values().stream(),
                    cluster.getSubcommands().values().stream())
                .flatMap(commands -> commands))
        .flatExtracting(command -> command.getCommandSpec().options())
        .flatExtracting(DocsTest::names)
        .filteredOn(name -> !words.contains(name))
        .as("undocumented options")
        .isEmpty();
  }

  private static List<String> names(OptionSpec option) {
    return Arrays.asList(option.names());
  }

  @Test
  void theCommandsDocumentNamesEveryExitCode() throws Exception {
    String commands = DocLines.text(Repo.root().resolve("docs/reference/commands.md"));

    for (var code : ExitCode.class.getDeclaredFields()) {
      assertThat(commands).contains("| " + code.getInt(null) + " |");
    }
  }

  static CommandLine commandLine() {
    PrintWriter nowhere = new PrintWriter(new StringWriter());
    return new Cli(new Surroundings(Map.of(), Repo.root(), Time.SYSTEM), nowhere, nowhere)
        .commandLine();
  }

  @Test
  void eachCommandOfTheReadmeAndTheGuidesIsInAJourney() throws Exception {
    Process list =
        new ProcessBuilder("bash", Repo.root().resolve(".ci/journeys").toString(), "--list")
            .start();
    List<List<String>> journeys;
    try (BufferedReader lines = list.inputReader()) {
      journeys =
          DocLines.calls(
                  Repo.root(), lines.lines().map(String::strip).collect(Collectors.joining("\n")))
              .map(DocLines.Call::args)
              .toList();
    }

    assertThat(list.waitFor()).isZero();
    assertThat(DocLines.calls().filter(call -> !REFERENCE_PAGES.matcher(call.file()).matches()))
        .isNotEmpty()
        .filteredOn(call -> !journeys.contains(call.args()))
        .as("commands to add to .ci/journeys")
        .isEmpty();
  }
}
