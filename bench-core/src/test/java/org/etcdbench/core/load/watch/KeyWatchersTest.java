package org.etcdbench.core.load.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.ForwardingConnection;
import org.etcdbench.core.driver.calls.KeyStream;
import org.etcdbench.core.load.FakeDriver;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.core.workload.WriteMark;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Five watchers on two streams. Keys 0 and 1 have two watchers each, and key 2 has one. */
class KeyWatchersTest {
  private static final Endpoint MEMBER = new Endpoint("m1", URI.create("http://localhost:1"));

  private final SimulatedTime time = new SimulatedTime();
  private final List<KeyStream> streams = new ArrayList<>();
  private final Multiset<Watcher> rows = HashMultiset.create();
  private Workload workload;
  private Watchers watchers;
  private long revision;

  private final class Carrier extends ForwardingConnection implements KeyStream.Carrier {
    Carrier(Connection connection) {
      super(connection);
    }

    @Override
    public void open(KeyStream stream) {
      streams.add(stream);
    }
  }

  private void watch(int keys) throws ProfileException {
    Scenario test =
        Profiles.parse(
                "w.yaml",
                "scenarios: [{ operation: watch, watchers: 5, watch-streams: 2, watch-keys: "
                    + keys
                    + " }]",
                List.of(),
                MemberNames.ours())
            .scenarios()
            .get(0);
    Driver driver = new FakeDriver(FakeDriver.loopOf(time), (request, completion) -> {});
    workload = new Workload(test, "");
    watchers =
        new Watchers(
            time, driver, test.watched().orElseThrow(), workload, List.of(workload.keys()));
    watchers.watchKeysOver(List.of(new Carrier(driver.connect(MEMBER))), Events.NONE);
    watchers.tell((row, dueNs, sentNs, receivedNs) -> rows.add(watchers.rowWatchers().get(row)));
  }

  /** Makes an acknowledged write, and returns the deliveries of its events. */
  private List<Runnable> write(long index) {
    byte[] key = workload.keyOf(index);
    byte[] value = new byte[WriteMark.BYTES];
    watchers.written(watchers.mark(key, value, 0, 0));
    long written = ++revision;
    List<Runnable> events = new ArrayList<>();
    for (KeyStream stream : streams) {
      IntStream.range(0, stream.watchers())
          .filter(watcher -> Arrays.equals(stream.requesting(watcher), key))
          .forEach(watcher -> events.add(() -> stream.received(watcher, written, value)));
    }
    return events;
  }

  private Optional<String> audit() throws InterruptedException {
    assertThat(watchers.awaitEvents(Duration.ofSeconds(1), () -> false)).isTrue();
    return watchers.brokenPromises();
  }

  @ParameterizedTest
  @CsvSource({"3, 5000, 3000", "10, 1500, 1500"})
  void eachWriteIsExpectedOnlyByTheWatchersOfItsKey(int keys, int events, int watchedWrites)
      throws Exception {
    watch(keys);

    LongStream.range(0, 3000).forEach(index -> write(index).forEach(Runnable::run));

    assertThat(audit()).isEmpty();
    assertThat(streams).extracting(KeyStream::watchers).containsExactly(3, 2);
    assertThat(rows.count(Watcher.EVERY)).isEqualTo(events);
    assertThat(rows.count(Watcher.LAST)).isEqualTo(watchedWrites);
  }

  @Test
  void missingDoubledAndReorderedEventsAreCounted() throws Exception {
    watch(3);

    write(0).get(0).run();
    assertThat(write(1)).hasSize(2);
    Runnable early = write(2).get(0);
    Runnable late = write(5).get(0);
    List.of(late, late, late, early).forEach(Runnable::run);

    assertThat(audit().orElseThrow()).contains("3 missing, 2 duplicated and 1 out of order");
    assertThat(rows.count(Watcher.EVERY)).isEqualTo(3);
  }

  @Test
  void aWriteThatWasNotAcknowledgedIsNotMissing() throws Exception {
    watch(3);

    watchers.mark(workload.keyOf(2), new byte[WriteMark.BYTES], 0, 0);

    assertThat(audit()).isEmpty();
  }
}
