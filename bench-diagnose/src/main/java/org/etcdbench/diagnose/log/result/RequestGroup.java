package org.etcdbench.diagnose.log.result;

import java.time.Duration;

/**
 * The slow requests of one key prefix, client or cost.
 *
 * @param time the sum of their times; concurrent requests each count in full
 * @param bytes the sum of their responses and written values
 */
public record RequestGroup(String name, long requests, long expensive, Duration time, long bytes) {

  /** Returns the sum of both groups, under this group's name. */
  public RequestGroup plus(RequestGroup other) {
    return new RequestGroup(
        name,
        requests + other.requests,
        expensive + other.expensive,
        time.plus(other.time),
        bytes + other.bytes);
  }
}
