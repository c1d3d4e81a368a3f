package org.etcdbench.core.result;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.result.Fingerprint.Mismatch;

/**
 * The library versions in {@link Environment#comparedDriver()}. Patch releases of a library are
 * comparable, so that a security update does not invalidate every baseline.
 */
public final class ClientLibraries {
  /** The versions are stored nowhere else, so drivers must keep writing them in this form. */
  private static final Pattern VERSION =
      Pattern.compile("(?<series>(?<name>[a-z][a-z-]*) \\d+\\.\\d+)\\.\\d+(?<qualifier>[\\w.-]*)");

  /**
   * The patch number that stands for a whole series, if it is not 0. Stored workload hashes were
   * computed with these, so they must never change.
   */
  private static final Map<String, Integer> HASHED_PATCH =
      Map.of("netty 4.2", 17, "jetcd-core 0.8", 7);

  private ClientLibraries() {}

  /**
   * The libraries whose patch version differs between two driver details, with both versions. Empty
   * if the details are equal, or if they differ in anything else.
   */
  public static List<Mismatch> patchChanges(String detail, String otherDetail) {
    List<Mismatch> changes = new ArrayList<>();
    if (canonical(detail).equals(canonical(otherDetail))) {
      Matcher one = VERSION.matcher(detail);
      Matcher other = VERSION.matcher(otherDetail);
      while (one.find() && other.find()) {
        if (!one.group().equals(other.group())) {
          changes.add(new Mismatch(one.group("name"), version(one), version(other)));
        }
      }
    }
    return List.copyOf(changes);
  }

  private static String version(Matcher library) {
    return library.group().substring(library.group("name").length() + 1);
  }

  /** A text that is equal for driver details that differ only in patch versions. */
  static String canonical(String detail) {
    Matcher library = VERSION.matcher(detail);
    StringBuilder text = new StringBuilder();
    while (library.find()) {
      int patch = HASHED_PATCH.getOrDefault(library.group("series"), 0);
      library.appendReplacement(text, "${series}." + patch + "${qualifier}");
    }
    return library.appendTail(text).toString();
  }
}
