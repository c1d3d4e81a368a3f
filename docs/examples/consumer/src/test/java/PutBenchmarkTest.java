import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

class PutBenchmarkTest {
  @Test
  void runsInJmhOnEachSize() throws Exception {
    var options =
        new OptionsBuilder()
            .include("PutBenchmark")
            .forks(1)
            .warmupIterations(1)
            .warmupTime(TimeValue.seconds(1))
            .measurementIterations(1)
            .measurementTime(TimeValue.seconds(1))
            .shouldFailOnError(true);

    var results = new Runner(options.build()).run();

    assertEquals(
        List.of("3", "7"), results.stream().map(one -> one.getParams().getParam("size")).toList());
    assertTrue(results.stream().allMatch(one -> one.getPrimaryResult().getScore() > 0));
  }
}
