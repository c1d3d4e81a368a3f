package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.cli.console.Confirmation;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Leftovers;
import org.etcdbench.cli.console.PasswordPrompt;
import org.etcdbench.cli.console.Screen;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the notice and the confirmation before a run on an existing cluster. */
class ExistingClusterRunIT {
  private static final List<String> SHORT =
      List.of("--runs", "1", "-p", "generator-warmup=0s", "-p", "warmup.iterations=0");

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path directory;

  private static LocalMember member;

  private final Path results = directory.resolve("results-" + System.identityHashCode(this));
  private final List<String> asked = new ArrayList<>();

  @BeforeAll
  static void startTheirMember() throws Exception {
    member = LocalMember.start(directory.resolve("work"));
  }

  @AfterAll
  static void endTheirMember() throws Exception {
    member.close();
  }

  private CliRun run(boolean answer, String profile, String... more) {
    List<String> args =
        new ArrayList<>(
            List.of("run", profile, "--endpoints", member.url(), "--out", results.toString()));
    args.addAll(SHORT);
    args.addAll(List.of(more));
    Surroundings atATerminal =
        new Surroundings(
            Map.of(),
            Repo.root(),
            Time.SYSTEM,
            PasswordPrompt.NOBODY,
            new Leftovers(),
            (question, required) -> {
              asked.add(question);
              return answer ? Confirmation.Answer.YES : Confirmation.Answer.NO;
            },
            Screen.NONE);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new Cli(atATerminal, new PrintWriter(out), new PrintWriter(err))
            .run(args.toArray(String[]::new));
    return new CliRun(code, out.toString(), err.toString());
  }

  @Test
  void runsAShippedProfileGentlyAndSaysSoFirst() throws IOException {
    CliRun run = run(true, "quick", "-p", "measurement.time=300ms", "-p", "operation=put");

    assertThat(run.err())
        .startsWith(
            "# Gentle load for an existing cluster: at most 50 requests/s in each test; --saturate")
        .contains("# Cluster: 1 member, etcd 3.", member.url(), "# Writes: ", "# Stops if ");
    assertThat(ResultStore.load(Repo.list(results).get(0)).scenarios())
        .isNotEmpty()
        .allSatisfy(row -> assertThat(row.scenario().load().label()).isEqualTo("1@50/s"));
    assertThat(asked).containsExactly("Start?");
  }

  @Test
  void writesNothingIfThePersonAtTheTerminalSaysNo() throws Exception {
    CliRun run = run(false, "quick").endsWith(ExitCode.FAILED);

    assertThat(run.err()).endsWith("cancelled; nothing was written to the cluster\n");
    assertThat(results).doesNotExist();
    assertThat(member.keys()).isEmpty();
  }

  @Test
  void runsTheUsersOwnLoadAsStatedAndDoesNotAskWhoSaidYes() throws IOException {
    Path mine =
        Files.writeString(
            directory.resolve("mine.yaml"),
            "measurement: { iterations: 1, requests: 50 }\nscenarios: [{ operation: put, load: 2/3 }]");

    CliRun run = run(false, mine.toString(), "--yes", "--stop-if", "never");

    assertThat(run.err())
        .startsWith("# Cluster: 1 member, ")
        .contains("full speed with 3 clients", "Writes: at most ");
    assertThat(ResultStore.load(Repo.list(results).get(0)).scenarios())
        .singleElement()
        .satisfies(row -> assertThat(row.scenario().load().label()).isEqualTo("2/3"));
    assertThat(asked).isEmpty();
  }

  @Test
  void showsWhatAShippedProfileWouldDoAsWritten() {
    CliRun gentle = run(false, "quick", "--dry-run").endsWith(ExitCode.OK);
    CliRun written = run(false, "quick", "--dry-run", "--saturate").endsWith(ExitCode.OK);
    CliRun stated = run(false, "quick", "--dry-run", "-p", "load=5/5").endsWith(ExitCode.OK);

    assertThat(gentle.out()).contains(" 1@50/s ").doesNotContain("100/100");
    assertThat(written.out()).contains("100/100").doesNotContain("50/s");
    assertThat(stated.out()).contains(" 5/5 ").doesNotContain("50/s");
    assertThat(asked).isEmpty();
  }
}
