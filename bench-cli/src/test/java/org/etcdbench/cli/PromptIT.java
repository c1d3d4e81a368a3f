package org.etcdbench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.JavaProcess;
import org.etcdbench.testing.tier.Components;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the password prompt on a pseudo-terminal created by {@code script}. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the script command of util-linux")
class PromptIT {
  private static final String QUESTION = "Password for etcd user somebody: ";
  private static final byte[] CTRL_C = {3};

  @TempDir private Path directory;

  @BeforeAll
  static void requirePrograms() throws Exception {
    Components.program("script");
    Child.requireDefaultSignals();
  }

  /** Console reads ignore interrupts, so the prompt must handle Ctrl-C itself. */
  @Test
  void endsAtOnceOnCtrlC() throws Exception {
    String[] question = {
      "cluster", "status", "--user", "somebody", "--endpoints", "http://127.0.0.1:1"
    };
    String command = String.join("' '", JavaProcess.command(Main.class, question));
    Path started = Files.writeString(directory.resolve("started"), "exec '" + command + "'\n");
    ProcessBuilder builder =
        new ProcessBuilder(
                // restore SIGINT, which children of a background build would ignore
                "env", "--default-signal=INT,TERM", "script", "-qec", "sh " + started, "/dev/null")
            .redirectErrorStream(true);
    builder.environment().remove("ETCD_BENCH_PASSWORD");
    Process terminal = builder.start();
    try (OutputStream keys = terminal.getOutputStream();
        InputStream screen = terminal.getInputStream()) {
      awaitQuestion(screen);

      keys.write(CTRL_C);
      keys.flush();

      String rest = new String(screen.readAllBytes(), UTF_8);
      assertThat(terminal.waitFor()).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(rest).contains("interrupted").doesNotContain("forced exit");
    } finally {
      terminal.destroyForcibly();
    }
  }

  private static void awaitQuestion(InputStream screen) throws Exception {
    StringBuilder seen = new StringBuilder();
    while (!seen.toString().endsWith(QUESTION)) {
      int next = screen.read();
      assertThat(next).as("end of: %s", seen).isNotNegative();
      seen.append((char) next);
    }
  }
}
