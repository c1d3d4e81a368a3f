package org.etcdbench.core.run.steady;

import java.util.stream.Stream;

/**
 * Decides in three stages whether a run measured a steady state.
 *
 * <ol>
 *   <li><b>Gate</b>: recording begins when {@link SteadyGate} passes.
 *   <li><b>Trim</b>: {@link Mser5} drops the initial transient of throughput or mean response time,
 *       whichever is longer. A cut past the midpoint means that the run is not steady.
 *   <li><b>Verify</b>: the remainder must pass {@link SteadyVerify}.
 * </ol>
 *
 * <p>Many benchmarks on managed runtimes settle late or never (Barrett et al., "Virtual machine
 * warmup blows hot and cold", OOPSLA 2017; Traini et al., "Towards effective assessment of steady
 * state performance in Java software", EMSE 28, 2023). A gate alone accepts a plateau before a
 * step, and MSER-5 alone accepts slow drift (Wang and Glynn, "On the marginal standard error rule
 * and the testing of initial transient deletion methods", TOMACS 27(1), 2016). The final check
 * catches both. fio's {@code steadystate=iops_slope} is a gate alone, using least squares.
 *
 * <p>An early step is trimmed, and a step in the second half fails the run. A 15% step in the last
 * eighth is missed, like a spike. With 3% noise, flat recordings are falsely rejected 10% of the
 * time at one minute, 2% at four minutes and never at nine. The constants were tuned on the
 * synthetic series in the tests.
 *
 * @param gate the window and tolerance; verification uses the same tolerance
 */
public record SteadyState(SteadyGate gate) {

  /**
   * Runs the gate. Call once every {@link SteadyGate#CHECK_INTERVAL} during warm-up.
   *
   * @param soFar all whole seconds since the load began
   */
  public Finding settled(SteadySeries soFar) {
    return gate.check(soFar);
  }

  /**
   * Trims and verifies a finished recording.
   *
   * @param recorded all whole seconds since recording began
   */
  public SteadyVerdict verdict(SteadySeries recorded) {
    int cut = 0;
    for (Trim trim :
        Stream.of(recorded.throughputPerSec(), recorded.meanResponseNs())
            .map(Mser5::trim)
            .toList()) {
      if (trim instanceof Trim.Cut found) {
        cut = Math.max(cut, found.seconds());
      } else {
        return new SteadyVerdict(
            false,
            0,
            "performance was still settling for more than half of the "
                + recorded.seconds()
                + " s measured");
      }
    }
    return verified(recorded, cut);
  }

  private SteadyVerdict verified(SteadySeries recorded, int cut) {
    SteadySeries remainder = recorded.slice(cut, recorded.seconds());
    Finding finding = SteadyVerify.check(remainder, gate.tolerance());
    return new SteadyVerdict(finding.passed(), finding.passed() ? cut : 0, finding.evidence());
  }
}
