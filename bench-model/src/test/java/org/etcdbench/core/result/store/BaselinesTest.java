package org.etcdbench.core.result.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.testing.ChildOutput;
import org.etcdbench.testing.JavaProcess;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BaselinesTest {
  @TempDir private Path folder;

  @Test
  void findsWhatItPinned() throws IOException {
    Baselines baselines = new Baselines(folder);
    baselines.pin("nightly", List.of("a"));
    baselines.pin("release-3.6", List.of("b"));
    baselines.pin("nightly", List.of("c"));

    assertThat(new Baselines(folder).findAll("nightly")).containsExactly(folder.resolve("c"));
    assertThat(baselines.findAll("release-3.6")).containsExactly(folder.resolve("b"));
    assertThat(baselines.findAll("other")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[1]",
        "null",
        "{",
        "{\"p99\": 12.50}",
        "{\"runs\": 5}",
        "{}\n{}",
        "{\"r\": null}",
        "{\"r\": [null]}",
        "{\"r\": \"\\u0000\"}",
        ""
      })
  void rejectsAMalformedFile(String content) throws IOException {
    Files.writeString(folder.resolve("baselines.json"), content);

    assertThatThrownBy(() -> new Baselines(folder).findAll("nightly"))
        .isInstanceOf(ResultFormatException.class)
        .hasMessageContaining("baselines.json: must be a JSON object");
    assertThatThrownBy(() -> new Baselines(folder).accept("a"))
        .isInstanceOf(ResultFormatException.class);
    assertThat(folder.resolve("baselines.json")).hasContent(content);
  }

  @Test
  void keepsAcceptedResultsBesidePins() throws IOException {
    Baselines baselines = new Baselines(folder);
    assertThat(baselines.accepted()).isEmpty();

    baselines.accept("a");
    baselines.pin("accepted", List.of("c"));
    baselines.accept("b");
    baselines.accept("a");

    assertThat(new Baselines(folder).accepted()).containsExactlyInAnyOrder("a", "b");
    assertThat(baselines.findAll("accepted")).containsExactly(folder.resolve("c"));
  }

  @Test
  @QuickSystemTest
  void concurrentProcessesLoseNoUpdates() throws Exception {
    Process one = pinning("a");
    Process other = pinning("b");

    assertThat(one.waitFor()).isZero();
    assertThat(other.waitFor()).isZero();
    for (int i = 0; i < Pinning.NAMES; i++) {
      assertThat(new Baselines(folder).findAll("a" + i)).isNotEmpty();
      assertThat(new Baselines(folder).findAll("b" + i)).isNotEmpty();
    }
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder("baselines.json", "baselines.json.lock");
    }
  }

  private Process pinning(String prefix) throws IOException {
    return ChildOutput.start(
        new ProcessBuilder(JavaProcess.command(Pinning.class, folder.toString(), prefix)));
  }

  /** A child process that pins many baselines in sequence. */
  static final class Pinning {
    static final int NAMES = 40;

    private Pinning() {}

    /** Takes the results folder and a baseline name prefix as arguments. */
    public static void main(String[] args) throws IOException {
      for (int i = 0; i < NAMES; i++) {
        new Baselines(Path.of(args[0])).pin(args[1] + i, List.of("result"));
      }
    }
  }

  @Test
  void rejectsInvalidNames() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Baselines(folder).pin("../up", List.of("a")))
        .withMessageContaining("got: '../up'");
  }
}
