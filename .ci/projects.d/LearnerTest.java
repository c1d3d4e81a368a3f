import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Result;
import org.junit.jupiter.api.Test;

/** jetcd before 0.8.6 has no call to promote a learner. A failed event would throw. */
class LearnerTest {
  @Test
  void aLearnerIsPromoted() {
    Result result =
        EtcdBench.local(1)
            .measure("put")
            .rate(20)
            .warmup(ofMillis(200))
            .disturb("add-member@1s", "promote@caught-up");

    assertEquals(0, result.lostWrites());
  }
}
