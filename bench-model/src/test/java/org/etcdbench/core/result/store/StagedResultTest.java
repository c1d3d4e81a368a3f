package org.etcdbench.core.result.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagedResultTest {
  private static final String ID = "19700101T000000Z-table";

  @TempDir Path root;

  private StagedResult create() throws IOException {
    return StagedResult.create(root, Instant.EPOCH, "table");
  }

  @Test
  void theDirectoryAppearsWithAllItsFiles() throws IOException {
    try (StagedResult staged = create()) {
      staged.store().writeFile("results.csv", "qps");
      assertThat(staged.store().id()).isEqualTo(ID);
      assertThat(root.toFile().list()).containsExactly("." + ID + ".partial");

      staged.publish();
    }

    assertThat(root.toFile().list()).containsExactly(ID);
    assertThat(root.resolve(ID).resolve("results.csv")).hasContent("qps");
  }

  @Test
  void closingDeletesUnpublishedFilesAndRefusesMore() throws IOException {
    StagedResult staged = create();
    staged.store().writeFile("results.csv", "qps");

    staged.close();

    assertThatIllegalStateException().isThrownBy(() -> staged.store().writeFile("report.md", ""));
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void skipsTheNamesOfPublishedAndOfUnfinishedResults() throws IOException {
    try (StagedResult first = create()) {
      first.publish();
    }

    try (StagedResult second = create();
        StagedResult third = create()) {
      assertThat(second.directory()).hasFileName(ID + "-2");
      assertThat(third.directory()).hasFileName(ID + "-3");
    }
    assertThat(root.toFile().list()).containsExactly(ID);
  }
}
