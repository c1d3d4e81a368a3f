package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.CommandSamples.as;
import static org.etcdbench.report.summary.CommandSamples.existing;
import static org.etcdbench.report.summary.CommandSamples.local;
import static org.etcdbench.report.summary.CommandSamples.on;
import static org.etcdbench.report.summary.CommandSamples.profile;
import static org.etcdbench.report.summary.CommandSamples.run;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.ClusterKind.Site;
import org.etcdbench.core.result.ResultParts;
import org.junit.jupiter.api.Test;

class NextRunTest {
  private static final String[] GENTLE = {
    "members=1", "rate=50", "conns=1", "measurement.time=10s"
  };

  @Test
  void keepsTheOptionsOfTheCommandLineAndQuotesThem() {
    BenchResult result =
        existing(profile("mine", "runs=3"))
            .withInvocation(
                run(
                    "my tests/mine.yaml",
                    "--endpoints https://a:2379",
                    "--cacert ca.pem",
                    "--user bench",
                    "--saturate",
                    "--slo put.p99<50ms",
                    "--runs 3"));

    assertThat(forReliableResult(result))
        .isEqualTo(
            "./etcd-bench run 'my tests/mine.yaml' --endpoints https://a:2379 --cacert ca.pem --user bench --saturate --slo 'put.p99<50ms' --runs 5");
  }

  @Test
  void suggestsTheLongerProfileOnTheSameMembersAfterAnUnchangedQuickRun() {
    assertThat(
            forReliableResult(
                local(profile("quick"))
                    .withInvocation(
                        run("quick", "--tls", "--etcd /opt/etcd", "--work-dir /mnt/ssd"))))
        .isEqualTo("./etcd-bench run cluster-size --tls --etcd /opt/etcd --work-dir /mnt/ssd");
  }

  @Test
  void suggestsTheLongerProfileIfOnlyTheCommentsOfQuickDiffer() {
    ProfileSource older =
        ResultParts.profile("quick", "# another release\n" + profile("quick").text(), List.of());

    assertThat(forReliableResult(local(older).withInvocation(run("quick"))))
        .isEqualTo("./etcd-bench run cluster-size");
  }

  @Test
  void keepsAnEditedProfileThatIsNamedQuick() {
    ProfileSource edited = ResultParts.profile("quick", "members: 1", List.of());

    assertThat(forReliableResult(local(edited).withInvocation(run("quick.yaml"))))
        .isEqualTo("./etcd-bench run quick.yaml --runs 5");
  }

  @Test
  void repeatsAComparisonOfVersionsAsAWhole() {
    BenchResult result =
        local(profile("quick")).withInvocation(run("quick", "--etcd-version 3.4,3.5"));

    assertThat(forReliableResult(as(result.id() + "-3.5", result.status(), result)))
        .isEqualTo("./etcd-bench run quick --etcd-version 3.4,3.5 --runs 5");
  }

  @Test
  void replacesTheNumberOfForksAndATimeLimit() {
    assertThat(
            forReliableResult(
                local(profile("locks", "forks=2")).withInvocation(run("locks", "-p forks=2"))))
        .isEqualTo("./etcd-bench run locks --forks 5");
    assertThat(
            forReliableResult(
                local(profile("locks")).withInvocation(run("locks", "--max-time 1m"))))
        .isEqualTo("./etcd-bench run locks --runs 5");
  }

  @Test
  void hasNoCommandForOneOfSeveralWorkers() {
    Standing standing =
        Summary.of(existing(profile("quick")).withInvocation(run("quick", "--worker 1/2")))
            .standing();

    assertThat(standing.command()).isEmpty();
    assertThat(standing.reason()).endsWith("Use --runs 5 on every worker.");
  }

  @Test
  void resumesAStoredResultWhoseProfileFileIsUnknown() {
    assertThat(forReliableResult(local(profile("mine"))))
        .isEqualTo("./etcd-bench run --resume results/20260131T120000Z-mine --runs 5");
  }

  @Test
  void hasNoCommandForAStoredResultWhoseCertificatesAreUnknown() {
    assertThat(
            forReliableResult(
                on(new ClusterKind(Site.EXISTING, true, false, null), profile("quick"))))
        .isEmpty();
  }

  @Test
  void leavesTheRateOfAGentleRunToTheGentleLoad() {
    assertThat(resumeOrRepeat(existing(profile("locks", GENTLE))))
        .isEqualTo(
            "./etcd-bench run locks --endpoints http://a:2379 -p conns=1 -p measurement.time=10s");
  }

  @Test
  void repeatsARateThatTheGentleLoadWouldNotReproduce() {
    assertThat(resumeOrRepeat(existing(profile("locks", "rate=50")))).endsWith(" -p rate=50");
    assertThat(
            resumeOrRepeat(
                existing(profile("locks", "rate=60", "conns=3", "measurement.time=10s"))))
        .contains(" -p rate=60 ");
  }

  @Test
  void resumesAnInterruptedResultWhereItIsWithItsAccessOptions() {
    BenchResult result =
        existing(profile("quick", "conns=3"))
            .withInvocation(
                run("quick", "--endpoints a:2379", "-p conns=3", "--user bench", "--out nightly"));
    BenchResult interrupted = as(result.id(), BenchResult.Status.INTERRUPTED, result);

    assertThat(resumeOrRepeat(interrupted))
        .isEqualTo(
            "./etcd-bench run --resume nightly/20260131T120000Z-quick --endpoints a:2379 --user bench");
  }

  @Test
  void pointsOnlyTheResumeCommandOfAResultAtItsCurrentDirectory() {
    BenchResult result = existing(profile("locks"));
    ResultCommand resume = ResumeCommand.command(result).with("--runs", "5");
    ResultCommand other = ResumeCommand.of(result, Path.of("results", result.id() + "-2"));
    Path moved = Path.of("my runs", "latest");
    String expected =
        "./etcd-bench run --resume 'my runs/latest' --endpoints http://a:2379 --runs 5";

    assertThat(ResumeCommand.locate(resume, result, moved).text()).isEqualTo(expected);

    assertThat(ResumeCommand.locate(other, result, moved)).isEqualTo(other);
    assertThat(ResumeCommand.locate(ResultCommand.of(result), result, moved))
        .isEqualTo(ResultCommand.of(result));
  }

  @Test
  void findsAResumedResultBesideItsOriginal() {
    assertThat(
            ResumeCommand.command(
                    local(profile("mine"))
                        .withInvocation(run("--resume nightly/latest/", "--runs 3")))
                .text())
        .isEqualTo("./etcd-bench run --resume nightly/20260131T120000Z-mine");
  }

  @Test
  void namesTheEndpointsOfAStoredResultToResume() {
    assertThat(ResumeCommand.command(existing(profile("locks"))).text())
        .endsWith("-locks --endpoints http://a:2379");
  }

  @Test
  void attachesAValueThatLooksLikeAnOption() {
    assertThat(
            resumeOrRepeat(
                local(profile("quick")).withInvocation(run("quick", "--work-dir -disk"))))
        .isEqualTo("./etcd-bench run quick --work-dir=-disk");
  }

  private static String forReliableResult(BenchResult result) {
    return NextRun.forReliableResult(result).map(ResultCommand::text).orElse("");
  }

  private static String resumeOrRepeat(BenchResult result) {
    return NextRun.resumeOrRepeat(result).map(ResultCommand::text).orElse("");
  }
}
