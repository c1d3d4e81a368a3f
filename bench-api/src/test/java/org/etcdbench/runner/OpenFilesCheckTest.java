package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.observe.OpenFiles;
import org.etcdbench.core.observe.OpenFiles.Need;
import org.etcdbench.core.plan.EtcdSecurity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenFilesCheckTest {
  private static final Site LOCAL = new Site.Local(LocalEtcd.ANY, EtcdSecurity.NONE);
  private static final Experiment RUN = new Experiment.Run();
  private static final String PUT = "members: 3\nscenarios: [{ operation: put, load: 500/500 }]";

  /** The limit that preflight requires for 500 connections and ten members. */
  private static final long FOR_500 =
      new OpenFiles(0, 1).needed(Need.ofAnyTest(500).plus(Need.ofStartedMembers(10)));

  private static boolean fits(
      OpenFiles files, Experiment experiment, String profile, String... overrides) {
    Job job = new Job("test", TestProfiles.plan(profile, overrides), LOCAL);
    try {
      new OpenFilesCheck(Optional.of(files))
          .require(List.of(job), experiment, Optional.empty(), Optional.empty());
      return true;
    } catch (RunRefusedException e) {
      assertThat(e).hasMessageContaining("(ulimit -n) is " + files.limit());
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"driver=lean", "driver=jetcd", "members=9", "operation=range"})
  void acceptsWhatPreflightPasses(String setting) {
    assertThat(fits(new OpenFiles(100, FOR_500), RUN, PUT, setting)).isTrue();
  }

  @Test
  void refusesMoreConnectionsThanTheLimitAllows() {
    assertThat(fits(new OpenFiles(100, 1024), RUN, PUT, "load=1000/1000")).isFalse();
  }

  @Test
  void countsTheFilesOfTheCallingProgram() {
    assertThat(fits(new OpenFiles(FOR_500 - 500, FOR_500), RUN, PUT)).isFalse();
  }

  @Test
  void addsTheConnectionsOfSizesThatRunTogether() {
    OpenFiles files = new OpenFiles(100, 1100);

    assertThat(fits(files, RUN, PUT, "members=3,7")).isFalse();
    assertThat(fits(files, RUN, PUT, "members=3,7", "pairing=alternating")).isTrue();
  }

  @Test
  void addsTheConnectionsOfObservedLoadsAndTheirAudit() {
    String loads = "members: 3\nrate: 100\nconns: 300\nscenarios: [{ operation: [put, range] }]";
    OpenFiles files = new OpenFiles(100, 1024);

    assertThat(fits(files, RUN, loads)).isTrue();
    assertThat(fits(files, new Experiment.Observe(Duration.ofMinutes(1)), loads)).isFalse();
  }
}
