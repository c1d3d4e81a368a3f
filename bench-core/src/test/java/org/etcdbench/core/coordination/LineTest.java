package org.etcdbench.core.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LineTest {
  private final BrokenPromises broken = new BrokenPromises();
  private final Line line = new Line("the lock", broken);

  @Test
  void countsAHandoverFromTheMomentWhenTheHolderLetsGo() {
    line.taken(0, 5);
    line.left(100);

    assertThat(line.taken(20, 130)).isEqualTo(30);
  }

  @Test
  void countsFromTheQuestionWhereNobodyHeldIt() {
    assertThat(line.taken(10, 15)).isEqualTo(5);
    line.left(20);

    assertThat(line.taken(100, 107)).isEqualTo(7);
  }

  @Test
  void isContentWithHoldersInTheOrderInWhichTheyCame() {
    for (int revision = 1; revision < 4; revision++) {
      line.taken(0, revision);
      line.numbered(revision);
      line.left(revision);
    }

    assertThat(broken.sentence()).isEmpty();
  }

  @Test
  void noticesTwoHoldersAtATime() {
    line.taken(0, 1);
    line.taken(0, 2);

    assertThat(broken.sentence()).hasValue("2 clients held the lock at the same time");
  }

  @Test
  void noticesWhoCameLaterAndHeldItEarlier() {
    line.taken(0, 1);
    line.numbered(9);
    line.left(2);
    line.taken(0, 3);
    line.numbered(7);

    assertThat(broken.sentence())
        .hasValue("the lock was acquired out of order: revision 7 after revision 9");
  }

  @Test
  void tellsHowOftenAPromiseWasBroken() {
    line.taken(0, 1);
    line.taken(0, 2);
    line.taken(0, 3);
    line.taken(0, 4);

    assertThat(broken.sentence())
        .hasValue("2 clients held the lock at the same time (and 2 more like this)");
  }
}
