package org.etcdbench.cli.options;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Sets the help heading of an option, or of all options in a class. The default is {@link
 * Group#COMMON}.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Heading {
  Group value();

  /** The headings, in display order. */
  enum Group {
    COMMON("Options"),
    LOAD("Load"),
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
