package org.etcdbench.imports;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * What a file says about an output of a tool, besides the keys of its row.
 *
 * @param settings the settings of the command that can affect the figures but have no key
 * @param titles the titles above the output, by level; see {@link OutputTitles}
 * @param repeatable whether equal settings mean an equal command; false if the command is unknown
 *     or may have changed between outputs
 */
record Origin(Map<String, String> settings, Map<Integer, String> titles, boolean repeatable) {
  /** The setting that lists the members' addresses, separated by commas. */
  static final String ENDPOINTS = "endpoints";

  /** By convention, loop variables are in lower case and constants in upper case. */
  private static final Pattern LOOP_VARIABLE = Pattern.compile("\\$\\{?[a-z\\d(]");

  Origin {
    settings = Map.copyOf(settings);
    titles = Map.copyOf(titles);
  }

  /** Whether a setting has a shell variable that is likely to change between outputs. */
  static boolean varies(String value) {
    return LOOP_VARIABLE.matcher(value).find();
  }
}
