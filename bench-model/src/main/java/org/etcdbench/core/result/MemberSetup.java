package org.etcdbench.core.result;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who started a result's members, and with what.
 *
 * @param startedByTool whether etcd-bench started them, also if they were then measured as an
 *     existing cluster
 * @param settings the user's flags and variables, sorted and without secrets, such as {@code
 *     --snapshot-count=5000} and {@code GOGC=40}; null if unknown
 * @param chosenBuild the checksum of the binary or image, as {@code sha256:...}; null unless
 *     etcd-bench chose it
 * @param namedBuild the same checksum if the user named the binary or image; otherwise null
 */
public record MemberSetup(
    boolean startedByTool,
    @Nullable List<String> settings,
    @Nullable String chosenBuild,
    @Nullable String namedBuild) {

  /** Members that someone else started. */
  public static final MemberSetup FOREIGN = new MemberSetup(false, null, null, null);

  public MemberSetup {
    settings = settings == null ? null : List.copyOf(settings);
  }

  /** The checksum of the chosen or named binary or image; empty if it is unknown. */
  public Optional<String> build() {
    return Optional.ofNullable(chosenBuild != null ? chosenBuild : namedBuild);
  }

  /** Returns a copy that records this build as the user's, unless etcd-bench chose one. */
  public MemberSetup orNamedBuild(Supplier<Optional<String>> checksum) {
    return chosenBuild != null
        ? this
        : new MemberSetup(startedByTool, settings, null, checksum.get().orElse(null));
  }
}
