package org.etcdbench.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageLayoutTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "x86_64, 4, false",
    "aarch64, 4, false",
    "aarch64, 64, true",
    "s390x, 4, true",
    "x86_64, '', false"
  })
  void differsOnHostsWithAnotherPageSizeOrByteOrder(String machine, String pageKib, boolean differs)
      throws Exception {
    // the start of a database that etcd created on amd64
    byte[] start =
        HexFormat.of().parseHex("00000000000000000400000000000000edda0ced0200000000100000");
    PageLayout layout = PageLayout.of(Files.write(directory.resolve("db"), start));

    assertThat(
            layout
                .differenceOn(new HostFacts(List.of("arch=" + machine, "page=" + pageKib)))
                .isPresent())
        .isEqualTo(differs);
  }
}
