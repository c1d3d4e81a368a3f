package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.ResultSamples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResumeCheckTest {
  private static final Optional<String> COMMIT = Optional.of("aaaaaaa");
  private static final BenchResult WITHOUT_CHECKSUM =
      new ResultSamples().build().withEtcdGitSha("aaaaaaa");

  @TempDir private Path directory;

  private EtcdBinary binary(String name, String content) throws IOException {
    return new EtcdBinary(
        Files.writeString(directory.resolve(name), content), "3.6.4", "named", null);
  }

  private static ResumeCheck check(BenchResult stored) {
    return new ResumeCheck(new Resumption(Path.of("result"), stored));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void acceptsOnlyTheSameContentWhereverItIs(boolean named) throws IOException {
    String sum = LocalEtcd.build(binary("old", "one")).orElseThrow();
    ResumeCheck check =
        check(
            WITHOUT_CHECKSUM.withSetup(
                new MemberSetup(true, List.of(), named ? null : sum, named ? sum : null)));
    EtcdBinary rebuilt = binary("old", "two");

    assertThat(check.requireSameEtcd(binary("moved", "one"), COMMIT)).isEmpty();
    assertThatThrownBy(() -> check.requireSameEtcd(rebuilt, COMMIT))
        .isInstanceOf(RunRefusedException.class);
  }

  @Test
  void checksTheCommitOfAResultWithoutAChecksumAndWarns() throws IOException {
    ResumeCheck check = check(WITHOUT_CHECKSUM);
    EtcdBinary etcd = binary("etcd", "one");

    assertThat(check.requireSameEtcd(etcd, COMMIT)).isPresent();
    assertThat(check(new ResultSamples().build()).requireSameEtcd(etcd, COMMIT)).isPresent();
    assertThatThrownBy(() -> check.requireSameEtcd(etcd, Optional.of("bbbbbbb")))
        .isInstanceOf(RunRefusedException.class);
    assertThatThrownBy(() -> check.requireSameEtcd(etcd, Optional.empty()))
        .isInstanceOf(RunRefusedException.class);
  }

  @Test
  void refusesAnotherImageOrOtherVariablesButNothingUnknown() {
    MemberSetup setup = new MemberSetup(true, List.of("GOGC=40"), null, "sha256:1");
    ResumeCheck check = check(WITHOUT_CHECKSUM.withSetup(setup));

    check.requireSameSetup(new MemberSetup(true, List.of("GOGC=40"), "sha256:1", null));
    check.requireSameSetup(MemberSetup.FOREIGN);
    check(WITHOUT_CHECKSUM).requireSameSetup(setup);
    assertThatThrownBy(
            () ->
                check.requireSameSetup(new MemberSetup(true, List.of("GOGC=40"), null, "sha256:2")))
        .isInstanceOf(RunRefusedException.class);
    assertThatThrownBy(
            () -> check.requireSameSetup(new MemberSetup(true, List.of(), null, "sha256:1")))
        .isInstanceOf(RunRefusedException.class);
  }
}
