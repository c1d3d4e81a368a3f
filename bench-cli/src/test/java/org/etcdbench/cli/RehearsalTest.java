package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RehearsalTest {
  /** A command that is refused fails silently, and only makes every later start slower. */
  @Test
  @QuickSystemTest
  void everyCommandRunsToItsEnd(@TempDir Path directory) throws Exception {
    Path real = Repo.root().resolve("results/reference/20270105T195726Z-quick");

    assertThat(Rehearsal.rehearse(directory, List.of(real))).isEmpty();
  }
}
