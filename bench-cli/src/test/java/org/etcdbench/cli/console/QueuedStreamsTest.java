package org.etcdbench.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CountDownLatch;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a stderr that is blocked, beside a stdout that leads to another file. */
class QueuedStreamsTest {
  private final CountDownLatch resumed = new CountDownLatch(1);
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err =
      new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
          Uninterruptibles.awaitUninterruptibly(resumed);
          super.write(bytes, from, length);
        }
      };
  private final QueuedStreams queues =
      QueuedStreams.inBackground(
          new WatchedOutput(out, () -> false), new WatchedOutput(err, () -> false), false);

  @AfterEach
  void resume() {
    resumed.countDown();
  }

  @Test
  void aBlockedStreamDoesNotHoldBackTheOther() throws InterruptedException {
    queues.err().write('e');
    queues.out().write('o');

    Await.until("stdout", () -> out.size() == 1);
    resume();
    queues.drain();
    assertThat(err).hasToString("e");
  }

  @Test
  void aFullQueueMakesAWriteWaitUntilItIsInterrupted() throws InterruptedException {
    queues.err().write(new byte[QueuedStreams.MAX_BYTES], 0, QueuedStreams.MAX_BYTES);
    Thread command = new Thread(() -> queues.err().write('e'));
    command.start();

    Await.until("the wait", () -> command.getState() == Thread.State.WAITING);
    command.interrupt();
    command.join();
    resume();
    queues.drain();
    assertThat(err.size()).isEqualTo(QueuedStreams.MAX_BYTES + 1);
  }
}
