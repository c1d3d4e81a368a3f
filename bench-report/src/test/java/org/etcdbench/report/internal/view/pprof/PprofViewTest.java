package org.etcdbench.report.internal.view.pprof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PprofViewTest {

  @TempDir private Path folder;

  @Test
  void equalProfilesShowNoChangeAndTheCommandThatComparesThem() throws IOException {
    Path before = profiles("old build", "put");
    Path after = profiles("new", "put");
    Files.writeString(before.resolve("all.cpu.pprof"), "left by the printed command");

    assertThat(text(before, after))
        .containsSubsequence(
            "Profiles from old build to new",
            "CPU time: no change beyond noise in 52 samples.",
            "go tool pprof -proto '" + before + "'/*/*.cpu.pprof > '" + before + "/all.cpu.pprof'",
            "-diff_base '" + before + "/all.cpu.pprof' " + after + "/*/*.cpu.pprof",
            "Heap in use: no change",
            "Heap allocated: no change");
  }

  @Test
  void differentTestsAreNotReportedAsUnchanged() throws IOException {
    assertThat(text(profiles("old", "put"), profiles("new", "range")))
        .contains("CPU time: not compared")
        .doesNotContain("no change");
  }

  private Path profiles(String result, String test) throws IOException {
    Path profiles = folder.resolve(result).resolve("pprof");
    Path directory = Files.createDirectories(profiles.resolve(test));
    for (String name : List.of("m1-1.cpu.pprof", "m1.heap.pprof")) {
      Files.copy(PprofReaderTest.PROFILES.resolve(name), directory.resolve(name));
    }
    return profiles;
  }

  private static String text(Path before, Path after) throws IOException {
    StringBuilder text = new StringBuilder();
    TerminalWriter.PLAIN.writeSummary(new PprofView(before, after).document(), text);
    return text.toString();
  }
}
