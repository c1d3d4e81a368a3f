package org.etcdbench.cli.options;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Under which heading help lists an option, or all of a class; without it among the common ones.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Heading {
  Group value();

  /** In the order of the help. */
  enum Group {
    COMMON("Options"),
    OUTPUT("Output"),
    MANAGED("Managed members"),
    HOSTS("Members on your hosts"),
    EXISTING("Existing cluster"),
    ACCESS("TLS and authentication"),
    METRICS("Metrics"),
    WORKERS("Distributed load"),
    GENERAL("General");

    private final String title;

    Group(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }
  }
}
