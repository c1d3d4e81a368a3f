package org.etcdbench.diagnose.status;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The circumstances of an output, as far as its transcript shows them.
 *
 * @param file names the file, or the part of it that came from one file
 * @param transcript a number that is equal for outputs whose order is that of their lines
 * @param command counts the commands and dates of the transcript so far
 * @param actions counts those that may have changed the cluster, such as a restart
 * @param restores counts those that reset terms and indexes, such as restoring a snapshot
 * @param host the pod or host that ran the command; empty if the prompt does not show it
 * @param scope the Kubernetes context and namespace of that pod; empty if the command shows neither
 * @param endpoints those of the command or of an earlier {@code export}; empty if none is shown
 * @param allMembers whether the command had {@code --cluster}
 * @param certificates whether the command or an earlier {@code export} names a certificate
 * @param at when the command ran; null if nothing states that
 */
public record Context(
    String file,
    int transcript,
    int command,
    int actions,
    int restores,
    String host,
    String scope,
    List<String> endpoints,
    boolean allMembers,
    boolean certificates,
    @Nullable Instant at) {
  /** The context of what is read from running members, and so is later than any file. */
  public static Context live(Instant now) {
    return new Context("", -1, 0, 0, 0, "", "", List.of(), false, false, now);
  }

  /** A value that is equal for the commands of a transcript that were sent to the same place. */
  public Object destination() {
    return List.of(transcript, host, scope, asksLocalMember() ? List.of() : endpoints);
  }

  /** Whether the command went to etcdctl's default endpoint. */
  public boolean asksLocalMember() {
    return endpoints.stream().allMatch(Addresses::isLocal);
  }

  /** Whether a pod of this name may be the one that was seen in these scopes. */
  public boolean mayBeIn(Set<String> scopes) {
    return scope.isEmpty() || scopes.isEmpty() || scopes.contains(scope);
  }

  boolean isLive() {
    return transcript < 0;
  }

  /** The directory of the file. A support bundle has one for each node. */
  String directory() {
    return file.substring(0, file.lastIndexOf('/') + 1);
  }
}
