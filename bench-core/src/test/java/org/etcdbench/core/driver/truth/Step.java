package org.etcdbench.core.driver.truth;

/**
 * A {@link Program}'s decision for one request.
 *
 * @param startNs the start of the delay
 * @param dueNs when to reply; a past time means immediately
 */
public record Step(long startNs, long dueNs, Reply reply) {

  Step dueAt(long otherNs) {
    return new Step(startNs, otherNs, reply);
  }
}
