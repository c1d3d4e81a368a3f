package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class CleanupFirstTest {
  private final CountDownLatch cleaned = new CountDownLatch(1);
  private int cleanups;
  private final CleanupFirst saving =
      new CleanupFirst(
          () -> {
            cleanups++;
            cleaned.countDown();
          },
          () -> true);

  @Test
  void cleansUpOnceBeforeSavingAnInterruptedLoad() {
    assertThat(saving.run(true, () -> cleanups)).isOne();
    assertThat(saving.run(true, () -> cleanups)).isOne();
  }

  @Test
  void keepsTheKeysOfALoadThatEnded() {
    assertThat(saving.run(false, () -> "saved")).isEqualTo("saved");
    assertThat(cleanups).isZero();
  }

  @Test
  void anInterruptDuringSavingCleansUpAtOnceAndStaysPending() {
    Thread run = Thread.currentThread();

    boolean cleanedMeanwhile =
        saving.run(
            false,
            () -> {
              run.interrupt();
              return Uninterruptibles.awaitUninterruptibly(cleaned, Duration.ofMinutes(1));
            });

    assertThat(Thread.interrupted()).isTrue();
    assertThat(cleanedMeanwhile).isTrue();
  }

  @Test
  void passesOnAnErrorOfTheSaving() {
    OutOfMemoryError full = new OutOfMemoryError();

    assertThatThrownBy(
            () ->
                saving.run(
                    false,
                    () -> {
                      throw full;
                    }))
        .isSameAs(full);
  }
}
