package org.etcdbench.diagnose.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.math.LongMath;
import com.google.common.primitives.Doubles;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Map;

/**
 * The points of a history, of which the last is at {@code until}.
 *
 * <p>VictoriaMetrics and the query frontends of Thanos and Mimir move a range to multiples of its
 * step. Queries therefore ask for such a range, and shift their data by an offset.
 */
record TimeGrid(long stepSec, int points, Instant until) {
  /** Five minutes for a week. Prometheus refuses more than 11,000 points. */
  private static final int MAX_POINTS = 2016;

  private static final long MIN_STEP_SEC = 15;

  static TimeGrid of(Duration since, Instant until) {
    long stepSec =
        Math.max(MIN_STEP_SEC, LongMath.divide(since.toSeconds(), MAX_POINTS, RoundingMode.UP));
    return new TimeGrid(
        stepSec, (int) (since.toSeconds() / stepSec) + 1, until.truncatedTo(ChronoUnit.SECONDS));
  }

  Duration step() {
    return Duration.ofSeconds(stepSec);
  }

  Instant at(int point) {
    return until.minusSeconds(stepSec * (points - 1 - point));
  }

  private long offsetSec() {
    return Math.floorMod(-until.getEpochSecond(), stepSec);
  }

  /** The modifier that follows each selector of a range query, which looks further back. */
  String offset(Duration further) {
    long sec = offsetSec() + further.toSeconds();
    return sec == 0 ? "" : " offset " + sec + "s";
  }

  /** The parameters of a range query whose selectors have the {@link #offset}. */
  Map<String, String> range(String query) {
    return Map.of(
        "query",
        query,
        "start",
        at(0).plusSeconds(offsetSec()).toString(),
        "end",
        until.plusSeconds(offsetSec()).toString(),
        "step",
        Long.toString(stepSec));
  }

  /** The values of one series of the reply, with NaN where it has none. */
  double[] values(JsonNode series) {
    double[] values = new double[points];
    Arrays.fill(values, Double.NaN);
    long startSec = at(0).getEpochSecond() + offsetSec();
    for (JsonNode sample : series.path("values")) {
      long point = Math.round((sample.path(0).asDouble() - startSec) / stepSec);
      Double value = Doubles.tryParse(sample.path(1).asText());
      if (point >= 0 && point < points && value != null) {
        values[(int) point] = value;
      }
    }
    return values;
  }
}
