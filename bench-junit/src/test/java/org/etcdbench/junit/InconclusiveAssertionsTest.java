package org.etcdbench.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.api.Ratio;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

class InconclusiveAssertionsTest {
  private static final Ratio UNDECIDED = new Ratio("a / b", 1, 0.5, 2);

  /** A fixture that only the tests below run. */
  @EtcdBench(failIfInconclusive = false)
  static class OptedOut {
    @Test
    void undecided() {
      UNDECIDED.assertBelow(1);
    }
  }

  /** A fixture that only the tests below run. */
  @EtcdBench
  static class ByDefault {
    @Test
    void undecided() {
      UNDECIDED.assertBelow(1);
    }

    @Test
    void decided() {
      UNDECIDED.assertBelow(3);
    }

    @Nested
    class Inner {
      @Test
      void undecided() {
        UNDECIDED.assertAbove(1);
      }
    }
  }

  private static Events run(Class<?> fixture) {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(DiscoverySelectors.selectClass(fixture))
        .execute()
        .testEvents();
  }

  @Test
  void abortTheTestIfTheClassOptsOut() {
    assertThat(run(OptedOut.class).aborted().count()).isEqualTo(1);
  }

  @Test
  void failTheTestByDefaultAlsoInANestedClass() {
    Events events = run(ByDefault.class);

    assertThat(events.failed().count()).isEqualTo(2);
    assertThat(events.succeeded().count()).isEqualTo(1);
  }
}
