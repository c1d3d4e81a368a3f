package org.etcdbench.cluster;

import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;

/**
 * Describes members that share a machine with each other or with the generator.
 *
 * @param membersHere the members on the generator's machine; empty if they share another one
 * @param text a description for the user
 */
public record SharedHost(List<String> membersHere, String text) {
  public SharedHost {
    membersHere = List.copyOf(membersHere);
  }

  /** Describes members that all run on the generator's machine. */
  public static SharedHost ofAll(List<Endpoint> members, String text) {
    return new SharedHost(members.stream().map(Endpoint::member).toList(), text);
  }
}
