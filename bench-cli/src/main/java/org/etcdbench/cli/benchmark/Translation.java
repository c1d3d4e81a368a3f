package org.etcdbench.cli.benchmark;

import java.util.List;

/**
 * A command line of etcd's {@code benchmark} as a profile.
 *
 * @param profile the profile's text
 * @param notes how the load differs from the original's or from what users expect, one line each
 * @param needsAllMembers whether the load goes to members that the endpoints may omit
 */
record Translation(String profile, List<String> notes, boolean needsAllMembers) {
  Translation {
    notes = List.copyOf(notes);
  }
}
