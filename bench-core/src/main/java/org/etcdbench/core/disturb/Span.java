package org.etcdbench.core.disturb;

/** A period of time, in nanoseconds after the load started. It excludes its end. */
public record Span(long fromNs, long toNs) {

  public long lengthNs() {
    return toNs - fromNs;
  }
}
