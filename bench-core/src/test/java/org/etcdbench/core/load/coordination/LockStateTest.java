package org.etcdbench.core.load.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LockStateTest {
  private final BrokenPromises broken = new BrokenPromises();
  private final LockState state = new LockState("the lock", broken);

  @Test
  void timesAHandoverFromTheRelease() {
    state.acquired(0, 5);
    state.released(100);

    assertThat(state.acquired(20, 130)).isEqualTo(30);
  }

  @Test
  void timesAFreeLockFromTheRequest() {
    assertThat(state.acquired(10, 15)).isEqualTo(5);
    state.released(20);

    assertThat(state.acquired(100, 107)).isEqualTo(7);
  }

  @Test
  void acceptsHoldersInRevisionOrder() {
    for (int revision = 1; revision < 4; revision++) {
      state.acquired(0, revision);
      state.checkRevision(revision);
      state.released(revision);
    }

    assertThat(broken.sentence()).isEmpty();
  }

  @Test
  void noticesTwoHoldersAtATime() {
    state.acquired(0, 1);
    state.acquired(0, 2);

    assertThat(broken.sentence()).hasValue("2 clients held the lock at the same time");
  }

  @Test
  void detectsOutOfOrderAcquisition() {
    state.acquired(0, 1);
    state.checkRevision(9);
    state.released(2);
    state.acquired(0, 3);
    state.checkRevision(7);

    assertThat(broken.sentence())
        .hasValue("the lock was acquired out of order: revision 7 after revision 9");
  }

  @Test
  void countsViolations() {
    state.acquired(0, 1);
    state.acquired(0, 2);
    state.acquired(0, 3);
    state.acquired(0, 4);

    assertThat(broken.sentence())
        .hasValue("2 clients held the lock at the same time (and 2 more like this)");
  }
}
