package org.etcdbench.report.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PprofViewTest {

  @TempDir private Path folder;

  @Test
  void printsCommandsForCpuAndHeapWithQuotedPaths() throws IOException {
    Path before = profiles("old build", "put");
    Path after = profiles("new", "put");
    Files.writeString(before.resolve("all.cpu.pprof"), "left by the printed command");

    assertThat(text(before, after))
        .containsSubsequence(
            "go tool pprof -proto '" + before + "'/*/*.cpu.pprof > '" + before + "/all.cpu.pprof'",
            "-normalize -diff_base '" + before + "/all.cpu.pprof' " + after + "/*/*.cpu.pprof",
            "inuse_space -diff_base '" + before + "/all.heap.pprof' " + after + "/*/*.heap.pprof");
  }

  @Test
  void omitsATestThatOnlyOneResultHas() throws IOException {
    Path after = profiles("new", "put", "range");

    assertThat(text(profiles("old", "put"), after))
        .contains(after + "/put/*.cpu.pprof")
        .doesNotContain("/range/", "/*/");
  }

  @Test
  void printsNoCommandWithoutASharedTest() throws IOException {
    assertThat(text(profiles("old", "put"), profiles("new", "range"))).doesNotContain("go tool");
  }

  private Path profiles(String result, String... tests) throws IOException {
    Path profiles = folder.resolve(result).resolve("pprof");
    for (String test : tests) {
      Files.createDirectories(profiles.resolve(test));
    }
    return profiles;
  }

  private static String text(Path before, Path after) throws IOException {
    StringBuilder text = new StringBuilder();
    TerminalWriter.PLAIN.writeSummary(new PprofView(before, after).document(), text);
    return text.toString();
  }
}
