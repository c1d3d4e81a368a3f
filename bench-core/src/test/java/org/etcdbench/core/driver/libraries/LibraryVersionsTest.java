package org.etcdbench.core.driver.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LibraryVersionsTest {
  @ParameterizedTest
  @EnumSource
  void findsTheVersionsOfThisBuild(Library library) {
    assertThat(library.classFiles()).allMatch(file -> ClassLoader.getSystemResource(file) != null);
    assertThat(LibraryVersions.LOADED.of(library)).containsExactly(LibraryVersions.own(library));
  }

  @ParameterizedTest
  @CsvSource({
    "jar:file:/m2/io/etcd/jetcd-core/0.8.5/jetcd-core-0.8.5.jar, jetcd 0.8.5",
    "jar:nested:/app-2.0.jar/!BOOT-INF/lib/jetcd-core-0.7.7.jar, jetcd 0.7.7",
    "jar:file:/app-2.0.jar!/BOOT-INF/lib/jetcd-core-0.8.8-SNAPSHOT.jar, jetcd 0.8.8-SNAPSHOT",
    "jar:file:/lib/io.etcd.jetcd-core-0.8.2.jar, jetcd 0.8.2",
    "jar:file:/jetcd-core-0.8.5/app-2.0.jar, jetcd of unknown version",
    "jar:file:/target/jetcd-demo-2.0.jar, jetcd of unknown version",
    "jar:file:/lib/jetcd-core.jar, jetcd of unknown version"
  })
  void readsTheVersionFromTheNameOfTheInnermostJar(String jar, String described) {
    LibraryVersions versions = new LibraryVersions(file -> Optional.of(jar + "!/" + file));

    assertThat(versions.describe(Library.JETCD, "jetcd")).isEqualTo(described);
    assertThat(versions.isOwn(Library.JETCD)).isFalse();
  }

  @Test
  void namesEachVersionOfAMixedLibrary() {
    LibraryVersions versions =
        new LibraryVersions(
            file ->
                Optional.of(
                    file.contains("http2")
                        ? "jar:file:/netty-codec-http2-4.1.133.Final.jar!/" + file
                        : "jar:file:/netty-common-4.2.15.Final.jar!/" + file));

    assertThat(versions.describe(Library.NETTY, "netty"))
        .isEqualTo("netty 4.2.15.Final and netty 4.1.133.Final");
  }

  @Test
  void onlyEpollMayBeLeftOut() {
    LibraryVersions none = new LibraryVersions(file -> Optional.empty());

    assertThat(Library.values()).filteredOn(none::isOwn).containsExactly(Library.EPOLL);
  }
}
