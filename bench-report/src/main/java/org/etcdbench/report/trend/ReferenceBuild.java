package org.etcdbench.report.trend;

import com.google.common.base.Splitter;
import java.util.Optional;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.PairSide;
import org.etcdbench.core.result.ResultSummary;

/**
 * What a result knows about the etcd that was its pair's reference.
 *
 * @param path as it was typed after {@code --etcd}
 */
public record ReferenceBuild(
    String version, Optional<String> gitSha, Optional<String> sha256, Optional<String> path) {
  private static final int SHOWN_CHECKSUM_DIGITS = 8;

  public static ReferenceBuild of(ResultSummary reference) {
    return new ReferenceBuild(
        EnvironmentKey.ETCD_VERSION.of(reference.environment()),
        reference.environment().etcdCommit(),
        reference.profile().pairSide().map(PairSide::binarySha256),
        Optional.ofNullable(reference.profile().invocation()).stream()
            .flatMap(command -> command.arguments().stream())
            .filter(argument -> "--etcd".equals(argument.option()))
            .flatMap(argument -> Optional.ofNullable(argument.value()).stream())
            .map(paths -> Splitter.on(',').splitToList(paths).get(0))
            .findFirst());
  }

  /**
   * Decides by the best evidence that both have. A commit can be rebuilt each night, and a binary
   * can be moved.
   */
  public boolean sameAs(ReferenceBuild other) {
    if (!version.equals(other.version)) {
      return false;
    }
    if (gitSha.isPresent() && other.gitSha.isPresent()) {
      return ChangeWindow.sameCommit(gitSha.get(), other.gitSha.get());
    }
    if (sha256.isPresent() && other.sha256.isPresent()) {
      return sha256.equals(other.sha256);
    }
    // a binary has a recorded commit or a checksum, so one of each means two binaries
    return !(identified() && other.identified()) && path.equals(other.path);
  }

  private boolean identified() {
    return gitSha.isPresent() || sha256.isPresent();
  }

  /** Such as {@code etcd 3.5.16 (commit f20bbad)}. */
  public String label() {
    Optional<String> detail = revision(gitSha, sha256).or(() -> path);
    return "etcd " + version + detail.map(text -> " (" + text + ")").orElse("");
  }

  /** Names a binary by its commit, or else by its checksum. */
  public static Optional<String> revision(Optional<String> gitSha, Optional<String> sha256) {
    return gitSha
        .map(sha -> "commit " + sha)
        .or(
            () ->
                sha256.map(
                    sum ->
                        "SHA-256 "
                            + sum.substring(0, Math.min(sum.length(), SHOWN_CHECKSUM_DIGITS))));
  }
}
