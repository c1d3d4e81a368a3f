package org.etcdbench.core.cluster.binary;

import java.nio.file.Path;
import java.util.List;

/** Builds the one-screen error for a missing etcd binary: the sources tried and possible fixes. */
final class NotFoundMessage {
  private NotFoundMessage() {}

  /**
   * Returns the message.
   *
   * @param byDefault the version to suggest if any version is accepted
   * @param reasons a line for each source that was asked
   * @param cacheRoot the directory of the cached versions
   */
  static String text(VersionPrefix wanted, String byDefault, List<String> reasons, Path cacheRoot) {
    StringBuilder text = new StringBuilder("no etcd binary found");
    text.append(wanted.isAny() ? "" : " for version " + wanted.text()).append("; searched:");
    reasons.forEach(reason -> text.append("\n  ").append(reason));
    boolean known = wanted.isAny() || wanted.isFull();
    String asked = wanted.isAny() ? byDefault : wanted.text();
    String version = known ? asked : "<x.y.z>";
    text.append("\nto fix this, do one of the following:");
    line(
        text,
        "specify a binary with --etcd <path> or the environment variable ETCD_BENCH_ETCD=<path>");
    line(text, "install etcd on the PATH, see https://etcd.io/docs/latest/install/");
    line(text, "copy a binary (works offline) to " + cacheRoot.resolve(version + "/etcd"));
    line(
        text,
        "on Debian or Ubuntu: make sure that apt-get, apt-cache and dpkg-deb are installed and"
            + " the mirror is reachable");
    line(
        text,
        known
            ? "allow access to github.com to download the upstream release v" + version
            : "download an upstream release with --etcd-version <x.y.z>");
    if (!wanted.isAny()) {
      line(text, "omit --etcd-version to accept any version");
    }
    return text.toString();
  }

  private static void line(StringBuilder text, String remedy) {
    text.append("\n  - ").append(remedy);
  }
}
