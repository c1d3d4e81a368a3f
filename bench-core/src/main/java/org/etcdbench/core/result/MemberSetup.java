package org.etcdbench.core.result;

import java.util.List;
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
 */
public record MemberSetup(
    boolean startedByTool, @Nullable List<String> settings, @Nullable String chosenBuild) {

  /** Members that someone else started. */
  public static final MemberSetup FOREIGN = new MemberSetup(false, null, null);

  public MemberSetup {
    settings = settings == null ? null : List.copyOf(settings);
  }
}
