package org.etcdbench.cli.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cli.CliRun;
import org.etcdbench.cli.Repo;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.SizeRuns;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Identifiers;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.time.Time;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No test connects: each prints its profile, or is refused before that. */
class BenchmarkCommandTest {
  private static CliRun translate(String words) {
    return CliRun.runBare(
        Stream.concat(Stream.of("benchmark", "--print-profile"), Stream.of(words.split(" ", -1)))
            .map(word -> word.equals("''") ? "" : word)
            .toArray(String[]::new));
  }

  private static Plan plan(String words) throws ProfileException {
    String profile = translate(words).endsWith(ExitCode.OK).out();
    return Profiles.parse("printed.yaml", profile, List.of(), MemberNames.ours());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          put | m3-put-all-c1x1-k8-v8-n1-lean | 10000 requests in total
          --target-leader --conns=100 --clients=1000 put --key-size=8 --sequential-keys --total=100000 --val-size=256 | m3-put-leader-c100x1000-k8-v256-n1-lean | 100000 requests in total
          put --conns 2 --clients 1 --total 0x10 --total 3_000_000_000 '' | m3-put-all-c2x1-k8-v8-n1-lean | 3000000000 requests in total
          put --target-leader=false --prefix /a/ --key-space-size=7 | m3-put-all-c1x1-k11-v8-n7-lean | 10000 requests in total
          --conns=10 --clients=100 put --total=1500 --rate=500 | m3-put-all-c10r500-k8-v8-n1-lean | 3s
          put --total=10 --rate=3 --target-leader=T | m3-put-leader-c1r3-k8-v8-n1-lean | 3334ms
          lease-keepalive --clients=5 | m3-keep-alive-all-c1x5-k8-v0-n1-t100-jetcd | 10000 requests in total
          watch-latency | m3-put-all-c10r100-k32-v32-n1-w100-lean | 10s
          watch-latency --total=50 --streams=1 | m3-put-all-c1r100-k32-v32-n1-w10-lean | 500ms
          --members=1 range foo | m1-range-linearizable-leader-c1x1-k8-v256-n1-lean | 10000 requests in total
          """)
  void translates(String words, String id, String length) throws ProfileException {
    Plan plan = plan(words);

    assertThat(plan.runs()).isEqualTo(1);
    assertThat(plan.scenarios())
        .singleElement()
        .returns(id, Scenario::id)
        .returns(length, test -> test.measurement().length().toString())
        .returns(0, test -> test.warmup().count());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stm                                                               | 1 | 0 | REPEATABLE_READS      | NONE
          stm --keys=9 --keys-per-txn=3 --isolation=c --stm-locker=lock-rpc | 3 | 1 | READ_COMMITTED        | RPC
          stm --txn-wr-percent=100 --isolation=s --stm-locker=lock-client   | 1 | 1 | SERIALIZABLE          | CLIENT
          stm --keys-per-txn=0 --isolation=ss                               | 0 | 0 | SERIALIZABLE_SNAPSHOT | NONE
          """)
  void stmRoundsItsWritesDownAndSaysIfThereAreNone(
      String words, int keys, int writes, Stm.Isolation isolation, Stm.Locker locker)
      throws ProfileException {
    assertThat(plan(words).scenarios().get(0).stm())
        .contains(new Stm(keys, writes, isolation, locker));
    assertThat(translate(words).err().contains("write nothing")).isEqualTo(writes == 0);
  }

  /** On 2 CPUs, the guide's command took 27 s, and the default watch took 14 s. */
  @ParameterizedTest
  @CsvSource({
    "--conns=32 --clients=32 txn-mixed --rw-ratio=0.125 --limit=100 --val-size=256, 27",
    "watch, 14"
  })
  void theEstimatedTimeIncludesLargeRangesAndEvents(String words, double seconds)
      throws ProfileException {
    Scenario test = plan("--members=1 " + words).scenarios().get(0);

    assertThat(Estimate.ofRun(test).toMillis() / 1e3).isCloseTo(seconds, withinPercentage(20));
  }

  @Test
  void watchHasTheMillionEventsOfTheOriginalByDefault() throws ProfileException {
    Scenario test = plan("watch").scenarios().get(0);

    assertThat(test.keyWatches()).contains(new KeyWatches(1, 10));
    assertThat(test.eventsPerWrite()).isEqualTo(1000);
    assertThat(test.measurement().length()).isEqualTo(new IterationLength.Requests(1000, true));
    assertThat(test.data()).isEqualTo(Scenarios.data(32, 24, 1, KeyOrder.UNIFORM, 1));
  }

  @Test
  void aComparisonOfSizesLastsForTwoCompactions() throws ProfileException {
    Scenario test = plan("--members=3,7 put --compact-interval=1m30s").scenarios().get(0);

    assertThat(test.compaction()).isEqualTo(new PeriodicCompaction(Duration.ofSeconds(90), 1000));
    assertThat(test.measurement().length())
        .isEqualTo(new IterationLength.Time(Duration.ofMinutes(3)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0s", "0h0m", "-1s"})
  void anIntervalOfZeroOrLessTurnsCompactionOff(String interval) throws ProfileException {
    assertThat(plan("put --compact-interval=" + interval).scenarios().get(0).compaction()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          range foo                          | range linearizable foo
          --consistency=s range foo ''       | range serializable foo
          range a b                          | list linearizable a to b
          range --prefix /registry/ --limit 5 | list linearizable /registry/* 5
          range --prefix                     | list linearizable *
          range a --prefix=false             | range linearizable a
          range a b --keys-only              | keys linearizable a to b
          range a --count-only --prefix      | count linearizable a*
          range a --prefix --paginate        | list-all linearizable a* 10000
          range "{x}:#'\\é                    | range linearizable "{x}:#'\\é
          range null                         | range linearizable null
          """)
  void readsTheUsersKeys(String words, String expected) throws ProfileException {
    Scenario test = plan(words).scenarios().get(0);

    assertThat(
            String.join(
                    " ",
                    test.operation().label(),
                    test.readConsistency().orElseThrow().label(),
                    test.data().existingKeys().orElseThrow().label())
                + test.listed().map(limit -> " " + limit).orElse(""))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          txn-mixed                                 | 50% list 1000 of *, 50% put
          txn-mixed '' --rw-ratio .0078 --limit 100 | 0.774% list 100 of *, 99.2% put
          txn-mixed a b --rw-ratio=4 --end-key=z    | 80% list 1000 of *, 20% put
          txn-mixed --limit=0 --rate=100            | 50% list of *, 50% put
          txn-mixed --rw-ratio=0                    | 100% put
          txn-mixed --rw-ratio=1e+6                 | 100% list 1000 of *, 0.0001% put
          txn-mixed --members=1                     | 50% list 1000 filled of *, 50% put
          """)
  void txnMixedListsTheWholeStoreAndPutsInTransactions(String words, String shares)
      throws ProfileException {
    Scenario test = plan(words).scenarios().get(0);

    assertThat(Identifiers.shares(test.mixed().orElseThrow()))
        .isEqualTo(shares + ", in transactions");
    assertThat(test.kinds().get(test.kinds().size() - 1).data())
        .isEqualTo(Scenarios.data(8, 8, 1, KeyOrder.SEQUENTIAL, 1));
  }

  @Test
  void txnMixedFillsNewMembersLikeTheScriptOfTheHeatmaps() throws ProfileException {
    Scenario test = plan("--members=1 txn-mixed --val-size=512 --consistency=s").scenarios().get(0);

    assertThat(test.kinds().get(0).readConsistency()).contains(Consistency.SERIALIZABLE);
    assertThat(test.mixed().orElseThrow().prefilled())
        .singleElement()
        .extracting(Call::data)
        .returns(65_536L, Data::keySpace)
        .returns(256, Data::keySizeBytes)
        .returns(512, Data::valueSizeBytes);
  }

  @Test
  void aDryRunOfNewMembersPrintsTheTestAndSavesNothing(@TempDir Path results) {
    CliRun run =
        CliRun.runBare("benchmark", "--members=1", "--dry-run", "--out=" + results, "txn-mixed");

    assertThat(run.endsWith(ExitCode.OK).out()).contains("10000 requests");
    assertThat(results).isEmptyDirectory();
  }

  @Test
  void toleratesSlowerProbesThanRun() throws ProfileException {
    assertThat(plan("put").stopRules().latencies()).singleElement().hasToString("p99>1s");
    assertThat(plan("put").stopRules().leaderChange()).isTrue();
  }

  @Test
  void comparesSizesByTheMethodOfQuickWithFiveRuns() throws Exception {
    Plan plan = plan("--members 3,7 --clients=100 --conns=100 put");
    Plan quick =
        Profiles.parse(
            "quick.yaml",
            Files.readString(Repo.root().resolve("profiles/quick.yaml")),
            List.of(),
            MemberNames.ours());

    assertThat(plan.repetitions()).isEqualTo(5);
    assertThat(plan.cpuDemand()).isEqualTo(quick.cpuDemand());
    assertThat(plan.freshMembers()).isEqualTo(quick.freshMembers());
    assertThat(plan.scenarios().get(0).warmup()).isEqualTo(quick.scenarios().get(0).warmup());
  }

  @Test
  void theTableHasSevenTestsOfTenThousandRequests() throws ProfileException {
    assertThat(plan("table").scenarios())
        .allMatch(test -> test.measurement().length().toString().equals("10000 requests in total"))
        .extracting(Scenario::id)
        .containsExactly(
            "m3-put-leader-c1x1-k8-v256-n1-lean",
            "m3-put-leader-c100x100-k8-v256-n1-lean",
            "m3-put-all-c100x100-k8-v256-n1-lean",
            "m3-range-linearizable-leader-c1x1-k8-v256-n1-lean",
            "m3-range-linearizable-all-c100x100-k8-v256-n1-lean",
            "m3-range-serializable-leader-c1x1-k8-v256-n1-lean",
            "m3-range-serializable-all-c100x100-k8-v256-n1-lean");
  }

  @Test
  void saysWhenAllPutsWriteOneKey() {
    assertThat(translate("put --sequential-keys").err()).contains("one key");
    assertThat(translate("put --key-space-size=2").err()).isEmpty();
  }

  /** A flag must change the profile, or be named on stderr, unless it concerns output or access. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "put",
        "range a",
        "range a b",
        "range a b --count-only",
        "txn-put --key-space-size=99",
        "txn-mixed",
        "lease-keepalive",
        "watch-latency",
        "watch",
        "stm --keys=99 --keys-per-txn=10",
        "table",
        "--members=3,7 --conns=2 --clients=2 put"
      })
  @QuickSystemTest
  void ignoresNoFlagSilently(String words) {
    CliRun plain = translate(words);
    List<Flag> elsewhere =
        List.of(
            Flag.ENDPOINTS,
            Flag.CACERT,
            Flag.CERT,
            Flag.KEY,
            Flag.INSECURE_SKIP_TLS_VERIFY,
            Flag.USER);
    List<Flag> output = List.of(Flag.PRECISE, Flag.SAMPLE, Flag.REPORT_PERFDASH, Flag.CHECK_HASHKV);
    boolean originalLayout = !words.equals("table") && !words.contains("--members");
    Subcommand subcommand = words.startsWith("range") ? Subcommand.RANGE : Subcommand.PUT;
    for (Flag flag : Flag.values()) {
      if (elsewhere.contains(flag)
          || words.contains(flag.option())
          || (originalLayout && output.contains(flag))) {
        continue;
      }
      String value = flag == Flag.CONSISTENCY ? "=s" : flag.isSwitch(subcommand) ? "" : "=25";

      CliRun with = translate(words + " " + flag.option() + value);

      assertThat(with.code()).as(with.err()).isIn(ExitCode.OK, ExitCode.USAGE);
      if (with.out().equals(plain.out())) {
        assertThat(with.err()).as(flag.option()).contains(flag.option());
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get                                  | Unknown subcommand
          stm --isolation=x                    | --isolation must be c, r, s or ss
          stm --stm-locker=none                | --stm-locker must be stm, lock-client or lock-rpc
          stm --keys-per-txn=2                 | --keys=2
          stm --txn-wr-percent=101             | --txn-wr-percent must be a whole number from 0 to 100
          stm --members=1 --keys=99 --keys-per-txn=99 --isolation=ss | --max-txn-ops
          stm --members=1 --keys=4 --keys-per-txn=4 --val-size=1000000 | --max-request-bytes
          mvcc put                             | benchmark --members=1 put
          watch --streams=1000 --watch-per-stream=101 | at most 100,000 watchers
          watch --put-total=3000000            | --put-total=2147483 or less
          watch --watched-key-total=0          | --watched-key-total must be a whole number from 1
          watch --total=5                      | --total is a flag of
          watch-get                            | run writes -p operation=catch-up
          txn-mixed --rw-ratio=1/8             | --rw-ratio must be 0 or a decimal number
          txn-mixed --rw-ratio=-1              | --rw-ratio must be 0 or a decimal number
          txn-mixed --rw-ratio=1e999999999     | --rw-ratio must be 0 or a decimal number
          txn-mixed --rw-ratio=0 --consistency=x | --consistency must be l
          txn-mixed --sequential-keys          | --sequential-keys is a flag of put
          put --limit=4                        | --limit is a flag of range
          put --total=0                        | --total must be a whole number from 1
          put --clients=-1                     | --clients must be a whole number from 1
          put --val-size=1700000               | --val-size must be a whole number from 0
          put --sequential-keys=yes            | --sequential-keys must be true or false
          put --compact-interval=5             | --compact-interval must be 0, or a duration
          put --compact-interval=1ms           | --compact-interval must be 0, or a duration
          put --compact-interval=1s --compact-index-delta=-1 | --compact-index-delta must be a whole number from 0
          put --rate=10000 --total=1           | --total divided by the rate
          txn-put --txn-ops=2                  | --key-space-size=2
          range                                | range takes KEY
          range a b c                          | range takes KEY
          range a --consistency=x              | --consistency must be l
          range a b --stream                   | --paginate
          range a b --paginate --limit=1       | --paginate cannot be used
          range a --count-only --keys-only     | mutually exclusive
          range a b --members=3                | run writes -p operation=list
          put --members=3 --endpoints=a:1      | mutually exclusive
          put --members=10                     | --members must be 1..9
          put --runs=0                         | --runs must be 1..1000
          put --etcd-version=3.5               | require --members
          """)
  void refuses(String words, String reason) {
    CliRun run = translate(words).endsWith(ExitCode.USAGE);

    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          put --total=5                        | benchmark put --total=5
          --conns=100 --endpoints=a:1 put      | benchmark --conns=100 --endpoints=a:1 put
          run put                              | benchmark put
          run range foo --consistency s        | benchmark range foo --consistency s
          run quick --conns=100                | run quick -p conns=100 -p clients=100
          run quick --clients 9 --target-leader --val-size=8 | run quick -p clients=9 -p target=leader -p value-size=8
          run quick -p total=10000             | run quick -p measurement.total=10000
          run quick -p requests=10000          | run quick -p measurement.total=10000
          run quick -p key_space_size=10       | run quick -p key-space=10
          """)
  void correctsANearMissToACommandThatIsAccepted(String typed, String meant) {
    assertThat(CliRun.runBare(typed.split(" ", -1)).endsWith(ExitCode.USAGE).err())
        .contains("\nDid you mean: ./etcd-bench " + meant + "\n");
    String preview = meant.startsWith("run") ? " --dry-run" : " --print-profile";
    CliRun.runBare((meant + preview).split(" ", -1)).endsWith(ExitCode.OK);
  }

  @Test
  void aCorrectionDoesNotRepeatAPassword() {
    CliRun run = CliRun.runBare("--user", "bob", "secret", "put").endsWith(ExitCode.USAGE);

    assertThat(run.err()).doesNotContain("secret");
  }

  @Test
  void importKnowsEveryOption(@TempDir Path home) {
    Surroundings surroundings = new Surroundings(Map.of(), home, Time.SYSTEM);

    assertThat(BenchmarkCommand.create(surroundings).options())
        .filteredOn(option -> !option.usageHelp() && !option.versionHelp())
        .allSatisfy(
            option -> {
              String name = option.longestName().substring(2);
              boolean added =
                  (option.arity().max() == 0 ? Flag.ADDED_SWITCHES : Flag.ADDED_OPTIONS)
                      .contains(name);
              assertThat(added || Flag.labelled(name).isPresent()).as(name).isTrue();
            });
  }

  @Test
  void aProfileWithExistingKeysNeedsAnExistingCluster(@TempDir Path directory) throws IOException {
    Path profile = Files.writeString(directory.resolve("p.yaml"), translate("range foo").out());

    assertThat(
            CliRun.runBare("run", profile.toString(), "--dry-run").endsWith(ExitCode.USAGE).err())
        .contains("specify --endpoints");
  }

  @Test
  void aComparisonOfSizesHasHeadlineRunsLikeQuickUnlessRunsAreGiven() throws ProfileException {
    String words = "--members=3,7 --conns=100 --clients=100 put";

    assertThat(plan(words).sizeRuns()).isEqualTo(new SizeRuns(5, 5));
    assertThat(plan(words + " --runs=8").sizeRuns()).isNull();
    assertThat(plan(words + " --runs=8").repetitions()).isEqualTo(8);
  }
}
