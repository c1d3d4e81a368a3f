package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.CpuTopology;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Pairing;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareOfMachineTest {

  @ParameterizedTest
  @CsvSource({
    "2, 7, 0.2", // 0.5 for the generator
    "2, 3, 0.5",
    "1, 7, 0.1",
    "1.5, 7, 0.15",
    "4, 7, 0.4",
    "8, 7, 0.85",
    "16, 7, 1", // shares above 1 are rounded to whole CPUs
    "64, 7, 4",
    "64, 3, 4"
  })
  void sharesWhatTheGeneratorLeavesAmongTheMembersOfTheLargestSize(
      double usable, int largest, double expected) {
    assertThat(new ShareOfMachine(usable).of(CpuShare.Rule.EQUAL, largest)).hasValue(expected);
  }

  @Test
  void countsTheThreadsOfACoreAsOneCpuInAnEqualQuota() {
    assertThat(new ShareOfMachine(8, new CpuTopology(4, 8)).of(CpuShare.Rule.EQUAL, 7))
        .isEqualTo(new ShareOfMachine(4).of(CpuShare.Rule.EQUAL, 7));
  }

  @ParameterizedTest
  @CsvSource({
    // usable CPUs, cores, threads, members, CPUs of each
    "4, 4, 4, 3, 1",
    "8, 4, 8, 3, 2",
    "8, 4, 8, 7,",
    "8, 8, 8, 5, 1",
    "8, 8, 8, 7,", // one generator core cannot saturate seven members
    "16, 8, 16, 7,",
    "9, 9, 9, 7, 1",
    "16, 16, 16, 7, 1",
    "32, 16, 32, 7, 2",
    "32, 32, 32, 7, 3",
    "64, 32, 64, 7, 4",
    "64, 64, 64, 7, 4",
    "128, 64, 128, 3, 4",
    "8, 32, 64, 7," // a container with a quota of 8 CPUs
  })
  void dedicatesWholeCoresAndLeavesTheGeneratorEnough(
      double usable, int cores, int threads, int members, @Nullable Double expected) {
    ShareOfMachine machine = new ShareOfMachine(usable, new CpuTopology(cores, threads));

    assertThat(machine.dedicated(CpuDemand.of(CpuShare.Rule.EQUAL, members)).map(Share::cpus))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @Test
  void givesNoShareBelowTheMinimum() {
    assertThat(new ShareOfMachine(1).of(CpuShare.Rule.EQUAL, 15)).hasValue(0.05);
    assertThat(new ShareOfMachine(1).of(CpuShare.Rule.EQUAL, 16)).isEmpty();
  }

  @Test
  void givesWhatIsAskedForUnlessThereIsLess() {
    ShareOfMachine two = new ShareOfMachine(2);

    assertThat(two.of(new CpuShare.Cpus(0.5), 7)).as("more than all have").hasValue(0.5);
    assertThatThrownBy(() -> two.of(new CpuShare.Cpus(2.5), 1))
        .hasMessage("member-cpus must be <= 2, the number of available CPUs, got: 2.5");
  }

  @ParameterizedTest
  @CsvSource({
    "0.2, 4000, 20000, 1",
    "0.5, 4000, 8000, 1",
    "0.05, 4000, 80000, 1",
    "0.3, 4000, 13333, 1",
    "1.6, 6400, 4000, 2",
    "9, 36000, 4000, 9"
  })
  void allowsFourMillisecondsPerPeriod(double cpus, long quotaUs, long periodUs, int threads) {
    Share share = new Share(cpus, 7, MemberCpus.Method.REQUESTED_QUOTA);

    assertThat(share.quotaUs()).isEqualTo(quotaUs);
    assertThat(share.periodUs()).isEqualTo(periodUs);
    assertThat(share.withThreads(List.of("etcd")))
        .containsExactly("env", "GOMAXPROCS=" + threads, "etcd");
  }

  @Test
  void formatsTheQuotaInMilliseconds() {
    assertThat(new Share(0.2, 7, MemberCpus.Method.REQUESTED_QUOTA).text())
        .isEqualTo("4 ms per 20 ms");
  }

  private static Optional<Share> quota(
      double cpus, boolean saturates, Pairing pairing, Integer... sizes) {
    return new ShareOfMachine(cpus)
        .quota(new CpuDemand(CpuShare.Rule.EQUAL, List.of(sizes), saturates, pairing));
  }

  @Test
  void leavesRoomForAllSizesThatAreLoadedAtOnce() {
    assertThat(quota(2, true, Pairing.SIMULTANEOUS, 3, 7))
        .contains(new Share(0.12, 7, MemberCpus.Method.SIMULTANEOUS_QUOTA));
    assertThat(quota(8, true, Pairing.SIMULTANEOUS, 3, 5, 7))
        .contains(new Share(0.32, 7, MemberCpus.Method.SIMULTANEOUS_QUOTA));
  }

  @Test
  void alternatesSizesOnRequestOrIfTheyDoNotFitTogether() {
    assertThat(quota(2, true, Pairing.ALTERNATING, 3, 7))
        .contains(new Share(0.2, 7, MemberCpus.Method.ALTERNATING_QUOTA));
    assertThat(quota(1, true, Pairing.SIMULTANEOUS, 3, 5, 7))
        .contains(new Share(0.1, 7, MemberCpus.Method.ALTERNATING_QUOTA));
  }

  @Test
  void setsNoQuotaIfOnlyLatencyIsMeasured() {
    assertThat(quota(2, false, Pairing.SIMULTANEOUS, 3, 7)).isEmpty();
  }
}
