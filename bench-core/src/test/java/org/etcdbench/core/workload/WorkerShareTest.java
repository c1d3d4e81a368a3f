package org.etcdbench.core.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerShareTest {
  private static List<String> requests(String entry, WorkerShare share, int count)
      throws ProfileException {
    Scenario scenario =
        Profiles.parse("p", "scenarios: [" + entry + "]", List.of(), MemberNames.ours())
            .scenarios()
            .get(0);
    Requests requests = new Workload(scenario, "", share).newRequests();
    return IntStream.range(0, share.of(count))
        .mapToObj(i -> requests.next(i, 0))
        .map(one -> one.operation() + new String(one.key(), UTF_8) + Arrays.hashCode(one.value()))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 7})
  void allTogetherMakeTheRequestsAndConnectionsOfOne(int workers) throws ProfileException {
    String mix = "{ mix: { put: 30, range: 70 } }";
    List<Integer> conns = IntStream.range(0, 11).boxed().toList();
    List<String> made = new ArrayList<>();
    List<Integer> opened = new ArrayList<>();

    for (int i = 0; i < workers; i++) {
      made.addAll(requests(mix, new WorkerShare(i, workers), 500));
      opened.addAll(new WorkerShare(i, workers).of(conns));
    }

    assertThat(made).containsExactlyInAnyOrderElementsOf(requests(mix, WorkerShare.ALL, 500));
    assertThat(opened).isEqualTo(conns);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 7})
  void atWhateverPaceEachGoesNoneMakesAKeyThatIsThereOrMissesOne(int workers) {
    Set<Long> there =
        LongStream.range(0, 101).boxed().collect(Collectors.toCollection(HashSet::new));
    List<Turnover> all =
        IntStream.range(0, workers)
            .mapToObj(i -> new Turnover(101, 0, 1, new WorkerShare(i, workers)))
            .toList();
    Random random = new Random(1);

    for (int i = 0; i < 5000; i++) {
      Turnover one = all.get(random.nextInt(workers));
      long turn = one.next();
      assertThat(
              one.kindOf(turn) == 0
                  ? there.add(one.numberOf(turn))
                  : there.remove(one.numberOf(turn)))
          .isTrue();
      assertThat(there).contains(one.liveKeyNumber(random.nextInt(101)));
    }
  }
}
