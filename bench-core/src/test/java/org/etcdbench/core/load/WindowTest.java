package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.load.Window.Stage.ENDED;
import static org.etcdbench.core.load.Window.Stage.LEAD_IN;
import static org.etcdbench.core.load.Window.Stage.LEAD_OUT;
import static org.etcdbench.core.load.Window.Stage.OPEN;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.etcdbench.core.load.Window.Progress;
import org.etcdbench.core.load.Window.Stage;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.util.WindowMargins;
import org.junit.jupiter.api.Test;

class WindowTest {
  private static final long MS = 1_000_000;

  /** A clock reading that overflows after 5 ms. */
  private static final long START_NS = new ManualTime().nanoTime() + 995 * MS;

  private final List<Progress> clients = List.of(new Progress(), new Progress());

  private static Window window(IterationLength length, Duration settling) {
    Window window = new Window(2, length, settling);
    window.loadStarts(START_NS);
    return window;
  }

  private Window started(IterationLength length, Duration settling) {
    Window window = window(length, settling);
    clients.forEach(client -> window.admit(client, START_NS));
    return window;
  }

  /** The two clients take turns to complete a request and start the next, one every 2 ms. */
  private List<Stage> stages(Window window, int requests) {
    return LongStream.rangeClosed(1, requests)
        .mapToObj(
            i -> {
              window.complete(START_NS + 2 * i * MS);
              return window.admit(clients.get((int) (i % 2)), START_NS + 2 * i * MS);
            })
        .toList();
  }

  @Test
  void aClientThatBeginsLateAddsNoRequestsToAnAnnouncedLoad() {
    Window window = Window.ofAnnounced(2, new IterationLength.Requests(3, false));
    window.loadStarts(START_NS);
    int sent = 0;

    while (sent < 100 && window.admit(clients.get(0), START_NS + sent * MS) != ENDED) {
      window.complete(START_NS + ++sent * MS);
    }

    assertThat(sent).isEqualTo(3 + WindowMargins.unmeasuredRequests(2));
  }

  @Test
  void aCountedWindowAdmitsItsRequestsOnceEveryClientHasCompletedOne() {
    Window window = started(new IterationLength.Requests(3, false), Duration.ZERO);

    assertThat(stages(window, 6)).containsExactly(LEAD_IN, OPEN, OPEN, OPEN, LEAD_OUT, ENDED);
    assertThat(window.openedNsOr(0)).isEqualTo(START_NS + 4 * MS);
    assertThat(window.lengthNs()).isEqualTo(6 * MS);
  }

  @Test
  void aTimedWindowClosesWhenEveryClientHasSpentItsDuration() {
    Window window = started(SimulatedLoad.millis(10), Duration.ZERO);

    assertThat(stages(window, 9)).startsWith(LEAD_IN, OPEN).endsWith(OPEN, LEAD_OUT, ENDED);
    assertThat(window.lengthNs()).isEqualTo(12 * MS);
    assertThat(window.shareOf(START_NS + MS, START_NS + 5 * MS)).isEqualTo(0.25);
    assertThat(window.shareOf(START_NS + 14 * MS, START_NS + 18 * MS)).isEqualTo(0.5);
    assertThat(window.shareOf(START_NS + 17 * MS, START_NS + 18 * MS)).isZero();
  }

  @Test
  void opensOnlyAfterThrottledMembersHaveSettled() {
    Window window = started(SimulatedLoad.millis(100), Duration.ofMillis(50));

    assertThat(stages(window, 26)).endsWith(LEAD_IN, OPEN);
  }

  @Test
  void admitsNothingAfterItWasCutOff() {
    Window window = started(new IterationLength.Requests(100, false), Duration.ZERO);
    stages(window, 3);

    window.end(START_NS + 7 * MS);

    assertThat(window.admit(clients.get(0), START_NS + 8 * MS)).isEqualTo(ENDED);
    assertThat(window.lengthNs()).isEqualTo(3 * MS);
  }

  @Test
  void keepsItsEndWhenItIsCutOffAfterwards() {
    Window window = started(new IterationLength.Requests(3, false), Duration.ZERO);
    stages(window, 5);

    window.end(START_NS + 90 * MS);

    assertThat(window.lengthNs()).isEqualTo(6 * MS);
  }

  @Test
  void hasNoLengthIfItNeverOpened() {
    Window window = started(new IterationLength.Requests(3, false), Duration.ZERO);
    stages(window, 1);

    window.end(START_NS + 3 * MS);

    assertThat(window.lengthNs()).isZero();
    assertThat(window.openedNsOr(7)).isEqualTo(7);
    assertThat(window.sinceOpenedNs(START_NS + 9 * MS)).isZero();
  }

  @Test
  void admitsExactlyItsCountWhateverTheThreadsDo() throws Exception {
    List<Window> windows =
        Stream.generate(() -> window(new IterationLength.Requests(3, false), Duration.ZERO))
            .limit(5_000)
            .toList();
    // A window opens only after both clients have begun, so they race at each edge.
    Callable<Long> client = () -> windows.stream().mapToLong(WindowTest::measuredByOneClient).sum();
    ExecutorService pool = Executors.newFixedThreadPool(2);
    long measured = 0;
    for (Future<Long> result : pool.invokeAll(Collections.nCopies(2, client))) {
      measured += result.get();
    }
    pool.shutdown();

    assertThat(measured).isEqualTo(3L * windows.size());
  }

  private static long measuredByOneClient(Window window) {
    Progress client = new Progress();
    long measured = 0;
    while (!window.ended()) {
      measured += window.admit(client, START_NS) == OPEN ? 1 : 0;
      window.complete(START_NS);
    }
    return measured;
  }

  @Test
  void aWindowOfTheWholeLoadHasNoLeadInOrLeadOut() {
    Window window = Window.ofWholeLoad(2, SimulatedLoad.millis(10));
    window.loadStarts(START_NS);

    assertThat(window.admit(clients.get(0), START_NS)).isEqualTo(OPEN);
    assertThat(window.complete(START_NS + MS)).as("the first request is recorded").isTrue();
    assertThat(stages(window, 6)).containsExactly(OPEN, OPEN, OPEN, OPEN, ENDED, ENDED);
    assertThat(window.lengthNs()).isEqualTo(10 * MS);
  }
}
