package org.etcdbench.core.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How local members are made unequal on purpose.
 *
 * @param syncDelay added to each of a member's disk syncs
 * @param distance added to the round trip between a member and every other
 * @param leader the member that leads when a run starts; null for whichever is elected
 */
public record WhatIf(MemberDelays syncDelay, MemberDelays distance, @Nullable String leader) {
  /** No deliberate differences between members. */
  public static final WhatIf NONE = new WhatIf(MemberDelays.NONE, MemberDelays.NONE, null);

  /** The profile keys that are in effect, each as {@code key=value}. */
  public List<String> settings() {
    List<String> settings = new ArrayList<>();
    if (!syncDelay.none()) {
      settings.add("sync-delay=" + syncDelay.label());
    }
    if (!distance.none()) {
      settings.add("distance=" + distance.label());
    }
    if (leader != null) {
      settings.add("leader=" + leader);
    }
    return settings;
  }

  /** The settings as one line; empty if there are none. */
  public String label() {
    return String.join(" ", settings());
  }

  /** Returns the error to report if the members are not local; empty if nothing is set. */
  public Optional<String> refusalElsewhere() {
    List<String> keys = settings().stream().map(setting -> setting.split("=", 2)[0]).toList();
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(
            String.join(" and ", keys)
                + (keys.size() == 1 ? " applies" : " apply")
                + " only to local members; remove "
                + (keys.size() == 1 ? "it" : "them")
                + ", or use"
                + keys.stream()
                    .map(key -> " -p " + key + (key.equals("leader") ? "=any" : "=0ms"))
                    .collect(Collectors.joining()));
  }
}
