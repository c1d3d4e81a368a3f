package org.etcdbench.core.scenario.setting;

/**
 * One value that a profile or an override states.
 *
 * @param name the key, with a dot for an entry of a map, as in {@code warmup.time}
 * @param text the value as it was written; empty for a map and its entries, which may be secret
 */
public record StatedValue(Setting<?> setting, String name, String text, Origin origin) {
  /** Where a value is stated. */
  public enum Origin {
    OVERRIDE,
    TOP_LEVEL,
    SCENARIO
  }
}
