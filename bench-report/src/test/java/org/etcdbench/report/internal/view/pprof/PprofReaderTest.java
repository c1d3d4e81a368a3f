package org.etcdbench.report.internal.view.pprof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The profiles are from etcd 3.5.16 under a load of puts. */
class PprofReaderTest {

  static final Path PROFILES = Path.of("src/test/resources/pprof");
  private static final Path CPU = PROFILES.resolve("m1-1.cpu.pprof");

  @TempDir private Path folder;

  /** The expected values are the cum% column of {@code go tool pprof -top -cum}. */
  @ParameterizedTest
  @CsvSource({
    "m1-1.cpu.pprof, cpu, runtime.mallocgc, 21.15",
    "m1-1.cpu.pprof, cpu, internal/poll.ignoringEINTRIO, 11.54",
    "m1.heap.pprof, inuse_space, runtime.main, 45.80",
    "m1.heap.pprof, alloc_space, go.etcd.io/etcd/pkg/schedule.(*fifo).run, 27.32"
  })
  void sharesEqualThoseOfGoToolPprof(String file, String type, String function, double percent)
      throws IOException {
    Shares shares = Shares.of(PprofReader.read(PROFILES.resolve(file), type));

    assertThat(100 * shares.share(function)).isCloseTo(percent, within(0.005));
  }

  @Test
  void valuesAreCountedInSamplingPeriods() throws IOException {
    assertThat(Shares.of(PprofReader.read(CPU, "cpu")).samples()).isEqualTo(52);
  }

  @Test
  void refusesAProfileOfAnotherKind() {
    assertThatIOException()
        .isThrownBy(() -> PprofReader.read(CPU, "inuse_space"))
        .withMessageContainingAll(CPU.toString(), "no inuse_space samples");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 4000})
  void refusesATruncatedFile(int lengthBytes) throws IOException {
    Path file =
        Files.write(folder.resolve("cut"), Arrays.copyOf(Files.readAllBytes(CPU), lengthBytes));

    assertThatIOException()
        .isThrownBy(() -> PprofReader.read(file, "cpu"))
        .withMessageContainingAll(file.toString(), "truncated");
  }

  @Test
  void damagedContentIsReadOrRefusedButNeverCrashes() throws IOException {
    byte[] original;
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(CPU)))) {
      original = in.readAllBytes();
    }
    Random random = new Random(1);
    Path file = folder.resolve("damaged");
    for (int trial = 0; trial < 100; trial++) {
      byte[] damaged = original.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
        out.write(damaged);
      }
      try {
        assertThat(PprofReader.read(file, "cpu")).isNotEmpty();
      } catch (IOException e) {
        assertThat(e).hasMessageStartingWith(file + " is not a readable Go profile");
      }
    }
  }
}
