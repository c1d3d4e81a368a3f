package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.etcdbench.cluster.bolt.DamagedFileException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseCacheTest {
  @TempDir private Path root;

  private void file(String name, int bytes, int usedAtSeconds) throws IOException {
    Files.setLastModifiedTime(
        Files.write(root.resolve(name), new byte[bytes]),
        FileTime.fromMillis(1000L * usedAtSeconds));
  }

  @Test
  void keepsTheMostRecentlyUsedDatabasesThatFit() throws IOException {
    file("oldest.db", 40, 1);
    file("older.db", 40, 2);
    file("newer.db", 40, 3);
    file("oversized.db", 101, 4);
    file("notes.txt", 500, 1);

    DatabaseCache.evict(root, 100);

    assertThat(root.toFile().list()).containsExactlyInAnyOrder("older.db", "newer.db", "notes.txt");
  }

  @Test
  void changesNothingInAFileThatIsNotADatabase() throws IOException {
    file("other.db", 8192, 1);

    assertThatThrownBy(() -> DatabaseDetacher.detach(root.resolve("other.db")))
        .isInstanceOf(DamagedFileException.class);
    assertThat(root.resolve("other.db")).hasBinaryContent(new byte[8192]);
  }
}
