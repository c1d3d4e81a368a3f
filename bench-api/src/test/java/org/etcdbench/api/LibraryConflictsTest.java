package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.driver.libraries.Library;
import org.etcdbench.core.driver.libraries.LibraryVersions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryConflictsTest {
  /** A project with these jars, by the start of a class file's path, and otherwise with ours. */
  private static LibraryConflicts with(Map<String, String> jars) {
    return new LibraryConflicts(
        new LibraryVersions(
            file ->
                jars.entrySet().stream()
                    .filter(jar -> file.startsWith(jar.getKey()))
                    .map(jar -> "jar:file:/lib/" + jar.getValue() + ".jar!/" + file)
                    .findFirst()
                    .or(() -> Optional.of(ClassLoader.getSystemResource(file).toString()))));
  }

  @ParameterizedTest
  @CsvSource({
    "0.5.11,true",
    "0.7.6,true",
    "0.7.6-SNAPSHOT,true",
    "0.7.7,false",
    "0.7.10,false",
    "0.10.0,false",
    "1.0.0,false"
  })
  void refusesOnlyAJetcdBeforeTheOldestTested(String version, boolean refused) {
    assertThat(with(Map.of("io/etcd/", "jetcd-core-" + version)).oldJetcd().isPresent())
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({"2.9.10,true", "2.16.1,true", "2.17.0,false", "2.19.4,false"})
  void savingNeedsJacksonsPrinterSettings(String version, boolean refused) {
    assertThat(with(Map.of("com/fasterxml/", "jackson-core-" + version)).oldJackson().isPresent())
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({
    "1.60.0,4.1.111,true",
    "1.64.0,4.1.135,true",
    "1.51.0,4.2.7,true",
    "1.64.0,4.1.110,false",
    "1.50.2,4.2.7,false",
    "1.64.1,4.2.7,false",
    "1.66.0,4.1.111,false"
  })
  void refusesOnlyAGrpcThatCorruptsMessagesWithItsNetty(
      String grpc, String netty, boolean refused) {
    LibraryConflicts project =
        with(
            Map.of(
                "io/grpc/", "grpc-netty-" + grpc, "io/netty/", "netty-buffer-" + netty + ".Final"));

    assertThat(project.corruptingGrpc().isPresent()).isEqualTo(refused);
  }

  @Test
  void namesBothFixesIfJetcdNeedsANewerNetty() {
    String message =
        with(Map.of("io/netty/", "netty-common-4.1.135.Final"))
            .ofJetcd(new NoClassDefFoundError("io/netty/channel/IoHandlerFactory"));

    assertThat(message).contains("Netty 4.1.135.Final", "Netty 4.2", "0.8.5", "bench-bom");
  }

  @Test
  void namesEachVersionOfAMixedLibraryAndItsBom() {
    String message =
        with(Map.of(
                "com/fasterxml/jackson/core/",
                "jackson-core-2.15.3",
                "io/grpc/",
                "grpc-api-1.70.0"))
            .of(new NoSuchMethodError("'void com.fasterxml.jackson.core.JsonParser.x()'"));

    assertThat(message)
        .contains("Jackson 2.15.3 and " + LibraryVersions.own(Library.JACKSON), "jackson-bom")
        .doesNotContain("1.70.0");
  }

  @Test
  void aLinkageErrorReachesTheCallerAsABenchException() {
    LinkageError error = new NoClassDefFoundError("org/example/Missing");

    assertThatThrownBy(
            () ->
                BenchException.unchecked(
                    () -> {
                      throw error;
                    }))
        .isInstanceOf(BenchException.class)
        .hasCause(error);
  }
}
