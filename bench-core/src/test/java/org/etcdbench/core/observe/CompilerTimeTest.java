package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilerTimeTest {
  @TempDir private Path threads;

  private void thread(int id, String name, long ranNs) throws IOException {
    Path thread = Files.createDirectories(threads.resolve(Integer.toString(id)));
    Files.writeString(thread.resolve("comm"), name + "\n");
    Files.writeString(thread.resolve("schedstat"), ranNs + " 9000 7\n");
  }

  @Test
  void countsOnlyCompilersAndKeepsTheTimeOfThoseThatEnded() throws IOException {
    CompilerTime time = new CompilerTime(threads, () -> 77);
    thread(1, "java", 1000);
    thread(2, "C1 CompilerThre", 10);
    thread(3, "C2 CompilerThre", 200);
    assertThat(time.totalNs()).isEqualTo(210);

    MoreFiles.deleteRecursively(threads.resolve("3"), RecursiveDeleteOption.ALLOW_INSECURE);
    thread(2, "C1 CompilerThre", 15);
    thread(4, "C2 CompilerThre", 300);

    assertThat(time.totalNs()).isEqualTo(515);
  }

  @Test
  void usesTheFigureOfTheJvmWithoutThoseOfTheKernel() {
    assertThat(new CompilerTime(threads.resolve("missing"), () -> 77).totalNs()).isEqualTo(77);
  }

  @Test
  void findsTheCompilersOfThisJvmOnLinux() {
    assumeTrue(Files.exists(Path.of("/proc/self/schedstat")));

    assertThat(new CompilerTime(Path.of("/proc/self/task"), () -> 0).totalNs()).isPositive();
  }
}
