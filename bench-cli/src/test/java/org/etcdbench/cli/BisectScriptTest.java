package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code docs/nightly/bisect.sh}, with scripts in place of etcd-bench and the build. */
class BisectScriptTest {

  @TempDir private Path directory;
  private JobShell shell;

  @BeforeEach
  void checkOutACommit() throws IOException {
    Files.writeString(directory.resolve(".go-version"), "1.24.1\n");
    shell = new JobShell(directory).goBuild("").launcher("exit 0");
    shell.set("SCRIPT", JobShell.SAMPLES.resolve("bisect.sh").toString());
    shell.set("TMPDIR", directory.toString());
  }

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
  void onlyAPassMarksACommitAsGood(int build, int run, int expected) throws Exception {
    shell.set("BUILD", "exit " + build).launcher("exit " + run);

    assertThat(bisect("go1.22.7")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "go1.22.7, go1.22.7",
    "go1.22.7 X:boringcrypto, go1.22.7",
    "go1.24.1, go1.24.1",
    "go1.25.9, go1.25.9",
    "devel, go1.24.1"
  })
  void aCommitIsBuiltWithTheGoodBinarysGoIfThatIsKnown(String good, String go) throws Exception {
    assertThat(bisect(good)).isZero();
    assertThat(shell.read("built").lines()).containsExactly(go);
    assertThat(shell.read("advice")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "GO_VERSION, 1.25.9, 1.25.9",
    "GOTOOLCHAIN, go1.25.9, 1.25.9",
    "FORCE_HOST_GO, 1, 1.99.0"
  })
  void theUsersChoiceOfGoAppliesWithAWarning(String name, String value, String go)
      throws Exception {
    shell.set(name, value);

    assertThat(bisect("go1.22.7")).isZero();
    assertThat(shell.read("built").lines()).containsExactly("go" + go);
    assertThat(shell.read("advice")).contains("Go 1.22.7", "Go " + go);
  }

  @Test
  void aCommitThatNeedsANewerGoIsJudgedWithItsOwnAndAWarning() throws Exception {
    shell.set("TOO_OLD", "go1.22.7").launcher("exit 10");

    assertThat(bisect("go1.22.7")).isEqualTo(1);
    assertThat(shell.read("built").lines()).containsExactly("go1.24.1");
    assertThat(shell.read("advice")).contains("Go 1.22.7", "Go 1.24.1");
  }

  private int bisect(String goodGo) throws IOException, InterruptedException {
    shell.program("good", "echo 'Go Version: " + goodGo + "'");
    return shell.run("sh \"$SCRIPT\" good 2>advice");
  }
}
