package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheLocationTest {
  @TempDir Path temporary;

  @Test
  void isInJavasHomeDirectoryIfHomeIsNotSet() {
    assertThat(cache("/home/u", temporary)).isEqualTo(Path.of("/home/u/.cache/etcd-bench"));
  }

  @Test
  void isAPrivateTemporaryDirectoryIfTheUserHasNoHome() throws IOException {
    assertThat(cache("?", temporary))
        .isEqualTo(Directories.privateIn(temporary, "etcd-bench-cache"));
  }

  @Test
  void asksForTheVariableIfThereIsNeitherAHomeNorATemporaryDirectory() throws IOException {
    Path file = Files.createFile(temporary.resolve("file"));

    assertThatThrownBy(() -> cache("?", file))
        .isInstanceOf(NoCacheException.class)
        .hasMessageEndingWith("set ETCD_BENCH_CACHE to a writable directory");
  }

  private static Path cache(String userHome, Path temporary) {
    Properties properties = new Properties();
    properties.setProperty("user.home", userHome);
    properties.setProperty("java.io.tmpdir", temporary.toString());
    return new CacheLocation(Map.of(), properties).directory();
  }
}
