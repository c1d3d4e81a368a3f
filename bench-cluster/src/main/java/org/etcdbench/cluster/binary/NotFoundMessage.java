package org.etcdbench.cluster.binary;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.util.CacheLocation;

/** Builds the one-screen error for a missing etcd binary: the sources tried and possible fixes. */
final class NotFoundMessage {
  private NotFoundMessage() {}

  /**
   * Returns the message.
   *
   * @param byDefault the version to suggest if any version is accepted
   * @param reasons a line for each source that was asked
   * @param cacheRoot the directory of the cached versions
   * @param cacheUsable whether a binary could be stored there and run
   */
  static String text(
      VersionPrefix wanted,
      String byDefault,
      List<String> reasons,
      Path cacheRoot,
      boolean cacheUsable) {
    StringBuilder text = new StringBuilder("no etcd binary found");
    text.append(wanted.isAny() ? "" : " for version " + wanted.text()).append("; searched:");
    reasons.forEach(reason -> text.append("\n  ").append(reason));
    text.append("\nto fix this, do one of the following:");
    if (!cacheUsable) {
      line(
          text,
          "set "
              + CacheLocation.VARIABLE
              + " to a directory that is writable and not mounted noexec, because downloads cannot be stored and run in "
              + cacheRoot);
    }
    line(
        text,
        "specify a binary with --etcd <path> or the environment variable ETCD_BENCH_ETCD=<path>");
    line(text, "install etcd on the PATH, see https://etcd.io/docs/latest/install/");
    if (cacheUsable) {
      remediesThroughCache(wanted, byDefault, cacheRoot).forEach(remedy -> line(text, remedy));
    }
    if (!wanted.isAny()) {
      line(text, "omit --etcd-version to accept any version");
    }
    return text.toString();
  }

  private static List<String> remediesThroughCache(
      VersionPrefix wanted, String byDefault, Path cacheRoot) {
    boolean known = wanted.isAny() || wanted.isFull();
    String asked = wanted.isAny() ? byDefault : wanted.text();
    String version = known ? asked : "<x.y.z>";
    return List.of(
        "copy a binary (works offline) to " + cacheRoot.resolve(version + "/etcd"),
        "on Debian or Ubuntu: make sure that apt-get, apt-cache and dpkg-deb are installed and"
            + " the mirror is reachable",
        known
            ? "allow access to github.com to download the upstream release v" + version
            : "download an upstream release with --etcd-version <x.y.z>");
  }

  private static void line(StringBuilder text, String remedy) {
    text.append("\n  - ").append(remedy);
  }
}
