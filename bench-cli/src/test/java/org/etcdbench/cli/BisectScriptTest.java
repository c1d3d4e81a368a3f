package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.testing.ChildOutput;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit codes of {@code docs/nightly/bisect.sh}, with a script in place of etcd-bench. */
class BisectScriptTest {

  @TempDir private Path directory;

  /** Git takes 0 for good, 1 for bad and 125 for a commit to skip, and stops above 127. */
  @ParameterizedTest
  @CsvSource({
    "0, 0, 0",
    "0, 10, 1",
    "0, 11, 125",
    "0, 12, 125",
    "0, 13, 125",
    "0, 1, 125",
    "2, 0, 125",
    "0, 2, 255",
    "0, 130, 255"
  })
  void onlyAPassMarksACommitAsGood(int build, int run, int expected)
      throws IOException, InterruptedException {
    Path bench = directory.resolve("etcd-bench");
    Files.writeString(bench, "#!/bin/sh\nexit " + run + "\n");
    assertThat(bench.toFile().setExecutable(true)).isTrue();
    ProcessBuilder script =
        new ProcessBuilder(
            "sh", Repo.root().resolve("docs/nightly/bisect.sh").toString(), bench.toString());
    script.environment().put("BENCH", bench.toString());
    script.environment().put("BUILD", "exit " + build);
    script.environment().put("TMPDIR", directory.toString());

    assertThat(ChildOutput.run(script)).isEqualTo(expected);
  }
}
