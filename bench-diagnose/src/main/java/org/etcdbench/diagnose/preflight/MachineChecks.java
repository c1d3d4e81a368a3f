package org.etcdbench.diagnose.preflight;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.observe.MachineProbe;
import org.etcdbench.core.observe.OpenFiles;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.FileSystemTypes;
import org.etcdbench.core.util.Units;

/** The checks of the machine that the generator, and perhaps members, run on. */
public final class MachineChecks {
  /** The limit on p99 WAL sync latency, from the etcd FAQ. */
  public static final long FSYNC_LIMIT_NS = 10_000_000;

  /** The percentage of CPU time that other processes may use without affecting results. */
  public static final double BUSY_LIMIT_PCT = 20;

  /** The maximum acceptable CPU steal time, in percent. */
  public static final double STOLEN_LIMIT_PCT = 2;

  /** The built-in comparison of sizes runs 3 and 7 members at the same time. */
  private static final int USUAL_STARTED_MEMBERS = 10;

  /** An existing cluster's size is not known yet. etcd's FAQ recommends at most 7 members. */
  private static final int MOST_MEMBERS = 9;

  static final String OWN_SOURCE = "etcd-bench";
  private static final String FSYNC_LIMIT = "p99 < 10 ms";
  private static final String FAQ = "etcd FAQ: 'failed to send out heartbeat on time'";
  private static final Duration CPU_SPAN = Duration.ofSeconds(1);
  private static final String GENERATOR = "generator";

  private final Time time;

  public MachineChecks(Time time) {
    this.time = time;
  }

  /** Whether this directory's disk syncs small writes fast enough for a member's data. */
  public Check fsync(Path directory) throws InterruptedException {
    try {
      return fsync(directory, new FsyncProbe(time).measure(directory));
    } catch (IOException e) {
      return fsync(directory, Verdict.FAIL, "cannot be measured: " + e.getMessage());
    }
  }

  static Check fsync(Path directory, FsyncProbe.Finding finding) {
    boolean inMemory = FileSystemTypes.inMemory(finding.fileSystem());
    Optional<String> remote = FileSystemTypes.networkWarning(finding.fileSystem());
    Verdict slow = finding.p99Ns() < FSYNC_LIMIT_NS ? Verdict.PASS : Verdict.FAIL;
    return fsync(
        directory,
        inMemory || (remote.isPresent() && slow == Verdict.PASS) ? Verdict.WARN : slow,
        "fdatasync p50 "
            + Units.shortTime(finding.p50Ns())
            + ", p99 "
            + Units.shortTime(finding.p99Ns())
            + ", max "
            + Units.shortTime(finding.maxNs())
            + " ("
            + finding.writes()
            + " writes of "
            + FsyncProbe.WRITE_BYTES
            + " bytes, "
            + finding.fileSystem()
            + (inMemory ? ": in memory, so fsync does not reach a disk)" : ")")
            + remote.map(". "::concat).orElse(""));
  }

  private static Check fsync(Path directory, Verdict verdict, String found) {
    return new Check(Topic.FSYNC, directory.toString(), verdict, found, FSYNC_LIMIT, FAQ);
  }

  /**
   * The result when members are local but no directory was given. Measuring a disk that they may
   * not use would be misleading.
   */
  public static Check fsyncNotMeasured() {
    return new Check(
        Topic.FSYNC,
        GENERATOR,
        Verdict.UNKNOWN,
        "not measured: use --dir to specify a directory on etcd's disk",
        FSYNC_LIMIT,
        FAQ);
  }

  /** Measures other processes' CPU use while this process sleeps for a second. */
  public Check cpu() throws InterruptedException {
    try {
      MachineProbe probe = MachineProbe.start();
      time.sleep(CPU_SPAN);
      MachineUse use = probe.since();
      return probe.stealUnreported() ? cpuWithoutSteal(use) : cpu(use);
    } catch (IOException e) {
      return cpu(Verdict.UNKNOWN, "cannot be measured: " + e.getMessage());
    }
  }

  static Check cpu(MachineUse use) {
    boolean quiet = use.busyPct() <= BUSY_LIMIT_PCT && use.stolenPct() <= STOLEN_LIMIT_PCT;
    return cpu(
        quiet ? Verdict.PASS : Verdict.WARN,
        String.format(
            Locale.ROOT,
            "%d CPUs, %.0f%% used by other processes, %.1f%% steal time",
            use.cpus(),
            use.busyPct(),
            use.stolenPct()));
  }

  /** Without steal time, an idle virtual machine may still lose CPU time to its neighbors. */
  static Check cpuWithoutSteal(MachineUse use) {
    return cpu(
        use.busyPct() <= BUSY_LIMIT_PCT ? Verdict.UNKNOWN : Verdict.WARN,
        String.format(
            Locale.ROOT,
            "%d CPUs, %.0f%% used by other processes; steal time is unknown, because this virtual machine has reported none since it booted",
            use.cpus(),
            use.busyPct()));
  }

  private static Check cpu(Verdict verdict, String found) {
    return new Check(
        Topic.GENERATOR_CPU,
        GENERATOR,
        verdict,
        found,
        "other processes <= 20%, steal <= 2%",
        OWN_SOURCE);
  }

  /**
   * Checks that a test with so many connections fits the limit on open files, with any driver.
   *
   * @param endpoints the number of an existing cluster's endpoints; empty if the run starts members
   */
  public static Check openFiles(Optional<OpenFiles> files, int conns, Optional<Integer> endpoints) {
    String limit = "room for " + Units.count(conns, "connection");
    if (files.isEmpty()) {
      return openFiles(Verdict.UNKNOWN, "not reported by this operating system", limit);
    }
    OpenFiles.Need need =
        OpenFiles.Need.ofAnyTest(conns)
            .plus(
                endpoints
                    .map(given -> OpenFiles.Need.ofExistingMembers(MOST_MEMBERS, given))
                    .orElse(OpenFiles.Need.ofStartedMembers(USUAL_STARTED_MEMBERS)));
    OpenFiles here = files.get();
    String found = "up to " + here.needed(need) + " open files, limit " + here.limit();
    return here.fits(need)
        ? openFiles(Verdict.PASS, found, limit)
        : openFiles(Verdict.FAIL, found + "; " + here.remedy(need), limit);
  }

  private static Check openFiles(Verdict verdict, String found, String limit) {
    return new Check(Topic.OPEN_FILES, GENERATOR, verdict, found, limit, "ulimit -n");
  }
}
