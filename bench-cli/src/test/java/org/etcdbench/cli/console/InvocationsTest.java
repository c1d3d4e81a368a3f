package org.etcdbench.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

class InvocationsTest {
  @TempDir private Path directory;

  @Test
  void recordsEachOptionButNoSecretConfirmationOrOutputOption() {
    BenchResult result =
        recorded(
            "quick",
            "--user",
            "bench:hunter2",
            "--password",
            "hunter2",
            "-p",
            "a=1",
            "--tls",
            "--yes",
            "--full",
            "-p",
            "etcd.args=--secret=hunter2");

    assertThat(ResultCommand.of(result).text())
        .isEqualTo("./etcd-bench run quick --user bench -p a=1 -p 'etcd.args=--secret=***' --tls");
  }

  @Test
  void suggestsACommandOnlyWhileItsFilesExist() throws IOException {
    Path profile = Files.createFile(directory.resolve("mine.yaml"));
    BenchResult result = recorded(profile.toString());

    assertThat(suggested(result)).isEqualTo("'/my tools/etcd-bench' run " + profile + " --runs 5");
    Files.delete(profile);
    assertThat(suggested(result)).isEmpty();
  }

  private static String suggested(BenchResult result) {
    return Summary.of(result)
        .withCommand(
            command ->
                Invocations.runnable(command, List.of(result), List.of(), "/my tools/etcd-bench"))
        .standing()
        .command();
  }

  private static BenchResult recorded(String... arguments) {
    CommandSpec command = CommandSpec.create().name("run");
    command.addPositional(PositionalParamSpec.builder().index("0").build());
    Stream.of("--user", "--password", "-p")
        .forEach(
            name ->
                command.addOption(
                    OptionSpec.builder(name)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .build()));
    Stream.of("--tls", "--yes", "--full")
        .forEach(name -> command.addOption(OptionSpec.builder(name).build()));
    new CommandLine(command).parseArgs(arguments);
    return ResultSamples.twoSizes().withInvocation(Invocations.of(command));
  }
}
