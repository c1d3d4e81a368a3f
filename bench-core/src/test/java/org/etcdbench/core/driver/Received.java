package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.WriteMark;

/** Records all watch events. */
final class Received implements WatchListener {
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(30);

  /** One received put event. */
  record Write(long revision, long index, long dueNs, long sentNs) {}

  private final List<List<Write>> writes;
  private final List<String> ends = new ArrayList<>();

  Received(int watchers) {
    writes = Stream.generate(() -> (List<Write>) new ArrayList<Write>()).limit(watchers).toList();
  }

  @Override
  public synchronized void received(int watcher, long revision, byte[] mark) {
    writes
        .get(watcher)
        .add(
            new Write(
                revision, WriteMark.index(mark), WriteMark.dueNs(mark), WriteMark.sentNs(mark)));
    notifyAll();
  }

  @Override
  public synchronized void ended(int watchers, String why) {
    ends.add(watchers + ": " + why);
  }

  /** Waits for {@code count} events per watcher, and asserts their order and that no more came. */
  synchronized void assertReceives(int count) throws InterruptedException {
    long deadlineNs = Time.SYSTEM.nanoTime() + WAIT_LIMIT.toNanos();
    while (writes.stream().anyMatch(of -> of.size() < count)) {
      long leftMs = (deadlineNs - Time.SYSTEM.nanoTime()) / 1_000_000;
      assertThat(leftMs).as("%s of %s", writes.stream().map(List::size), count).isPositive();
      wait(leftMs);
    }
    for (List<Write> ofOne : writes) {
      assertThat(ofOne).extracting(Write::revision).isSorted().doesNotHaveDuplicates();
      assertThat(ofOne)
          .extracting(Write::index)
          .isEqualTo(IntStream.range(0, count).mapToObj(Long::valueOf).toList());
      assertThat(ofOne)
          .allSatisfy(
              write -> {
                assertThat(write.dueNs()).isEqualTo(2 * write.index());
                assertThat(write.sentNs()).isEqualTo(3 * write.index());
              });
    }
    assertThat(ends).isEmpty();
  }
}
