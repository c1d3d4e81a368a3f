package org.etcdbench.diagnose.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.observe.OpenFiles;
import org.etcdbench.core.observe.OpenFiles.Need;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineChecksTest {
  private static final Path DISK = Path.of("/data");

  @TempDir private Path directory;

  @Test
  void holdsADiskToTheFaqsTenMilliseconds() {
    assertThat(fsync("ext4", 9_999_999).verdict()).isEqualTo(Verdict.PASS);
    assertThat(fsync("ext4", 10_000_000).verdict()).isEqualTo(Verdict.FAIL);
    assertThat(fsync("ext4", 1_500_000).found())
        .isEqualTo(
            "fdatasync p50 300 µs, p99 1.50 ms, max 20.00 ms (10029 writes of 2300 bytes, ext4)");
  }

  @Test
  void warnsOfAFileSystemInMemory() {
    Check check = fsync("tmpfs", 1_000);

    assertThat(check.verdict()).isEqualTo(Verdict.WARN);
    assertThat(check.found()).contains("in memory");
  }

  @Test
  void warnsOfANetworkFileSystemUnlessItFailsAnyway() {
    assertThat(fsync("nfs4", 1_000).verdict()).isEqualTo(Verdict.WARN);
    assertThat(fsync("nfs4", 10_000_000).verdict()).isEqualTo(Verdict.FAIL);
  }

  private static Check fsync(String fileSystem, long p99Ns) {
    return MachineChecks.fsync(
        DISK, new FsyncProbe.Finding(fileSystem, 10_029, 300_000, p99Ns, 20_000_000));
  }

  @Test
  void measuresADirectoryAndLeavesNothingInIt() throws Exception {
    Check check = new MachineChecks(Time.SYSTEM).fsync(directory);

    assertThat(check.topic()).isEqualTo(Topic.FSYNC);
    assertThat(check.subject()).isEqualTo(directory.toString());
    assertThat(check.found()).startsWith("fdatasync p50 ");
    try (Stream<Path> left = Files.list(directory)) {
      assertThat(left).isEmpty();
    }
  }

  @Test
  void failsWhereThereIsNoDirectory() throws InterruptedException {
    Path missing = directory.resolve("missing");

    Check check = new MachineChecks(Time.SYSTEM).fsync(missing);

    assertThat(check.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(check.found()).isEqualTo("cannot be measured: " + missing + " is not a directory");
  }

  @Test
  void warnsOfCpusThatOthersUseOrTheHostTakes() {
    assertThat(MachineChecks.cpu(new MachineUse(4, 20, 2, null)).verdict()).isEqualTo(Verdict.PASS);
    assertThat(MachineChecks.cpu(new MachineUse(4, 20.1, 0, null)).verdict())
        .isEqualTo(Verdict.WARN);
    Check stolen = MachineChecks.cpu(new MachineUse(4, 3, 2.5, null));
    assertThat(stolen.verdict()).isEqualTo(Verdict.WARN);
    assertThat(stolen.found()).isEqualTo("4 CPUs, 3% used by other processes, 2.5% steal time");
  }

  @Test
  void doesNotPassCpusWhoseStealTimeIsUnknown() {
    assertThat(MachineChecks.cpuWithoutSteal(new MachineUse(4, 20, 0, null)).verdict())
        .isEqualTo(Verdict.UNKNOWN);
    assertThat(MachineChecks.cpuWithoutSteal(new MachineUse(4, 20.1, 0, null)).verdict())
        .isEqualTo(Verdict.WARN);
  }

  @Test
  void passesOpenFilesExactlyIfTheCostliestTestFits() {
    Need need = Need.ofAnyTest(1000).plus(Need.ofExistingMembers(9, 3));
    long needed = new OpenFiles(50, 1).needed(need);

    assertThat(openFiles(needed).verdict()).isEqualTo(Verdict.PASS);
    assertThat(openFiles(needed - 1).verdict()).isEqualTo(Verdict.FAIL);
    assertThat(openFiles(needed - 1).found()).contains("limit " + (needed - 1), "at most 999 ");
  }

  private static Check openFiles(long limit) {
    return MachineChecks.openFiles(Optional.of(new OpenFiles(50, limit)), 1000, Optional.of(3));
  }

  @Test
  void doesNotPassAnUnknownLimit() {
    assertThat(MachineChecks.openFiles(Optional.empty(), 1, Optional.empty()).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }
}
