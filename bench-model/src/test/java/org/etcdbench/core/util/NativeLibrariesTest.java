package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.util.NativeLibraries.WORK_DIRECTORY;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibrariesTest {
  private final Properties properties = new Properties();
  @TempDir Path usable;

  /** A file, because not even root can write into it. */
  private Path unusable() {
    return usable.resolve("file");
  }

  @BeforeEach
  void onLinux() throws IOException {
    properties.setProperty("os.name", "Linux");
    Files.createFile(unusable());
  }

  @Test
  void changesNothingIfTheTemporaryDirectoryWorks() {
    NativeLibraries libraries = choose(usable, usable.resolve("cache"), usable);

    assertThat(properties).doesNotContainKey(WORK_DIRECTORY);
    assertThat(usable.resolve("cache")).doesNotExist();
    assertThat(libraries.findObstacle()).isEmpty();
  }

  @Test
  void usesTheCacheIfTheTemporaryDirectoryDoesNotWork() throws IOException {
    NativeLibraries libraries = choose(unusable(), usable.resolve("cache"), usable);

    assertThat(properties.getProperty(WORK_DIRECTORY))
        .isEqualTo(Directories.privateIn(usable.resolve("cache"), "native").toString());
    assertThat(libraries.findObstacle()).isEmpty();
  }

  @Test
  void usesTheRuntimeDirectoryIfTheCacheDoesNotWorkEither() throws IOException {
    choose(unusable(), unusable(), usable);

    assertThat(properties.getProperty(WORK_DIRECTORY))
        .isEqualTo(Directories.privateIn(usable, "etcd-bench-native").toString());
  }

  @Test
  void suggestsAnotherCacheIfNoDirectoryWorks() {
    NativeLibraries libraries = choose(unusable(), unusable(), unusable());

    assertThat(properties).doesNotContainKey(WORK_DIRECTORY);
    assertThat(libraries.findObstacle().orElseThrow()).contains("set ETCD_BENCH_CACHE");
  }

  @Test
  void keepsAndNamesTheUsersDirectoryIfItDoesNotWork() {
    properties.setProperty(WORK_DIRECTORY, unusable().toString());

    NativeLibraries libraries = choose(unusable(), usable, usable);

    assertThat(properties).containsEntry(WORK_DIRECTORY, unusable().toString());
    assertThat(libraries.findObstacle().orElseThrow())
        .startsWith(unusable() + "; set " + WORK_DIRECTORY);
  }

  private NativeLibraries choose(Path temporary, Path cache, Path runtime) {
    properties.setProperty("java.io.tmpdir", temporary.toString());
    NativeLibraries libraries =
        new NativeLibraries(
            Map.of("ETCD_BENCH_CACHE", cache.toString(), "XDG_RUNTIME_DIR", runtime.toString()),
            properties);
    libraries.chooseDirectory();
    return libraries;
  }
}
