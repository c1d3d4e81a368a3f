package org.etcdbench.imports;

import java.util.Map;

/**
 * What a file says about a row of a table, besides its keys.
 *
 * @param table the file and line of the table's first row
 * @param settings the settings of the command above the table that have no key
 * @param titles the titles above the table by level, without the settings that they state
 */
record TableOrigin(String table, Map<String, String> settings, Map<Integer, String> titles) {
  TableOrigin {
    settings = Map.copyOf(settings);
    titles = Map.copyOf(titles);
  }
}
