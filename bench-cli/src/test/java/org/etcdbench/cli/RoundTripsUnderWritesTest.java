package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.result.store.ResultStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real results of members beside an API server that sent 50 writes/s. */
class RoundTripsUnderWritesTest {
  @TempDir private Path results;

  private Path result(String name) throws IOException {
    Fixtures.unpack("scale-out/" + name + ".json", results.resolve(name + "/run.json"));
    return results.resolve(name);
  }

  private static List<Quorum> quorums(ScenarioResult row) {
    return QuorumRun.of(row).stream().map(QuorumRun::quorum).toList();
  }

  /** cp-4 and cp-5 synced in 28 ms and were 0.4 ms away, but reads took up to 27 ms longer. */
  @Test
  void slowMembersAreNotDistantIfReadsWaitedForTheirSyncs() throws Exception {
    Path result = result("slow-under-writes");

    assertThat(ResultStore.load(result).scenarios())
        .hasSize(2)
        .allSatisfy(
            row -> {
              assertThat(SlowMembers.in(quorums(row)).disks()).containsExactly("cp-4", "cp-5");
              assertThat(quorums(row))
                  .flatMap(Quorum::followers)
                  .isNotEmpty()
                  .allMatch(member -> member.roundTripMs() < 3);
            });
    String before = result("minority-before").toString();
    assertThat(
            CliRun.runBare("compare", before, result.toString(), "-o", "md")
                .endsWith(ExitCode.OK)
                .out())
        .contains("to sync, against")
        .doesNotContain("round trip from the leader");
  }
}
