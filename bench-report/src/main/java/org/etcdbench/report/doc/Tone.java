package org.etcdbench.report.doc;

import org.etcdbench.report.summary.Change;

/** Whether something is good or bad. A word always accompanies the color. */
public enum Tone {
  GOOD("good", "\u2713"),
  BAD("bad", "\u2717"),
  WARN("warn", "\u26a0"),
  NEUTRAL("neutral", "\u2022");

  private final String cssClass;
  private final String sign;

  Tone(String cssClass, String sign) {
    this.cssClass = cssClass;
    this.sign = sign;
  }

  public static Tone of(Change change) {
    return switch (change.kind()) {
      case BETTER -> GOOD;
      case WORSE -> BAD;
      case SAME, UNCLEAR, PRELIMINARY, UNKNOWN -> NEUTRAL;
    };
  }

  public String cssClass() {
    return cssClass;
  }

  public String sign() {
    return sign;
  }
}
