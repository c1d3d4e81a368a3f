package org.etcdbench.testing;

import java.io.IOException;
import java.io.InputStream;

/**
 * Copies a child process's output to the test's output file. A child must not inherit the standard
 * streams, because Surefire uses them to communicate with Maven.
 */
public final class ChildOutput {
  private ChildOutput() {}

  /** Runs a process to its end, and returns its exit code. */
  public static int run(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    copy(process.getInputStream());
    return process.waitFor();
  }

  /** Starts a process whose standard output the caller reads. */
  public static Process start(ProcessBuilder builder) throws IOException {
    Process process = builder.start();
    Thread copier = new Thread(() -> copy(process.getErrorStream()), "child-stderr");
    copier.setDaemon(true);
    copier.start();
    return process;
  }

  private static void copy(InputStream output) {
    try (output) {
      output.transferTo(System.err);
    } catch (IOException closed) {
      // destroying a process closes its streams
    }
  }
}
