package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.runner.Experiment;
import org.etcdbench.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new entry point or guard fails here until {@link GuardContract} covers it. */
class EntryPointsTest {

  @Test
  void everyKindOfExperimentHasAnEntryPoint() {
    assertThat(Stream.of(EntryPoint.Kind.values()).<Class<?>>map(kind -> kind.experiment))
        .containsExactlyInAnyOrder(Experiment.class.getPermittedSubclasses());
  }

  @Test
  void everyKindOfTroubleHasAGuard() {
    assertThat(Stream.of(GuardContract.Guard.values()).flatMap(guard -> guard.reports.stream()))
        .containsExactlyInAnyOrder(Trouble.Kind.values());
  }

  @Test
  void everyEntryPointThatAcceptsAnExistingClusterRunsTheContract() {
    assertThat(
            Stream.of(
                    new GuardedCliRunIT(),
                    new GuardedCliCapacityIT(),
                    new GuardedCliObserveIT(),
                    new GuardedLibraryRunIT(),
                    new GuardedLibraryCapacityIT(),
                    new GuardedLibraryObserveIT())
                .map(GuardContract::entry))
        .containsExactlyInAnyOrderElementsOf(
            EntryPoint.all().stream()
                .filter(entry -> entry.kind().acceptsExistingCluster)
                .toList());
  }

  static Stream<EntryPoint> managedOnly() {
    return EntryPoint.all().stream().filter(entry -> !entry.kind().acceptsExistingCluster);
  }

  @ParameterizedTest
  @MethodSource("managedOnly")
  void everyOtherEntryPointRefusesAnExistingClusterWithoutConnecting(
      EntryPoint entry, @TempDir Path directory) throws IOException {
    Path profile =
        Files.writeString(
            directory.resolve("put.yaml"), "scenarios: [{ operation: put, target: all, rate: 1 }]");
    List<URI> unused = List.of(URI.create("http://127.0.0.1:" + FreePorts.next()));

    EntryPoint.Outcome outcome =
        entry.call(
            new EntryPoint.Request(
                profile, unused, 1, Duration.ZERO, "", false, OptionalLong.empty(), directory));

    assertThat(outcome.succeeded()).isFalse();
    assertThat(outcome.text()).containsAnyOf("an existing cluster", "remove --endpoints");
  }
}
