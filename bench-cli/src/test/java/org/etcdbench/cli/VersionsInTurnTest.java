package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionsInTurnTest {
  @TempDir private Path directory;

  private CliRun dryRun(String version, String... more) throws IOException {
    Path profile = directory.resolve("upgrade.yaml");
    Files.writeString(
        profile, "members: 1\netcd: { version: " + version + " }\nscenarios: [{operation: put}]\n");
    String[] args = new String[3 + more.length];
    args[0] = "run";
    args[1] = profile.toString();
    args[2] = "--dry-run";
    System.arraycopy(more, 0, args, 3, more.length);
    return CliRun.runBare(args);
  }

  @Test
  void standInAProfileAsAList() throws IOException {
    assertThat(dryRun("[3.4, v3.5.16]").endsWith(ExitCode.OK).out())
        .contains("# 3.4\n", "# v3.5.16\n");
  }

  @Test
  void areOverruledByTheCommandLine() throws IOException {
    assertThat(dryRun("[3.4, 3.5]", "-p", "etcd.version=3.5").endsWith(ExitCode.OK).out())
        .doesNotContain("# 3.");
    assertThat(dryRun("[3.4, 3.5]", "--etcd-version", "3.5").endsWith(ExitCode.OK).out())
        .doesNotContain("# 3.");
    assertThat(dryRun("[3.4, 3.5]", "--etcd-version", "3.4,3.6").endsWith(ExitCode.OK).out())
        .contains("# 3.6\n");
  }

  @Test
  void areRejectedIfInvalid() throws IOException {
    assertThat(dryRun("[]").endsWith(ExitCode.USAGE).err()).contains("etcd.version needs a value");
  }
}
