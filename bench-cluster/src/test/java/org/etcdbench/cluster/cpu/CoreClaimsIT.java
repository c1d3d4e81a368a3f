package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.etcdbench.cluster.cpu.CoreClaims.Use;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.ChildOutput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class CoreClaimsIT {
  private static final List<Integer> CORE = List.of(2, 3);

  @Test
  void seesTheClaimOfAnotherProcessUntilThatIsKilled(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("claims");
    CoreClaims claims = new CoreClaims(file);
    Process other =
        ChildOutput.start(
            new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                OtherJob.class.getName(),
                file.toString()));
    try {
      assertThat(other.inputReader().lines().anyMatch(OtherJob.READY::equals)).isTrue();
      assertThat(claims.inTurn(Time.SYSTEM, () -> claims.use(CORE))).isEqualTo(Use.MEMBERS);
      assertThat(claims.inTurn(Time.SYSTEM, () -> claims.use(List.of(4, 5)))).isEqualTo(Use.NONE);
    } finally {
      other.destroyForcibly().waitFor();
    }

    assertThat(claims.inTurn(Time.SYSTEM, () -> claims.use(CORE))).isEqualTo(Use.NONE);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-rw-rw-"));
  }

  /** Claims a core, and waits until its input ends. */
  static final class OtherJob {
    static final String READY = "claimed";

    private OtherJob() {}

    public static void main(String[] args) throws IOException, InterruptedException {
      CoreClaims claims = new CoreClaims(Path.of(args[0]));
      System.out.println(
          claims.inTurn(
              Time.SYSTEM,
              () -> {
                claims.claim(CORE, Use.MEMBERS);
                return READY;
              }));
      System.in.transferTo(System.out);
    }
  }
}
