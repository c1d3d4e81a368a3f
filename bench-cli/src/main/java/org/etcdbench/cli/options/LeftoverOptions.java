package org.etcdbench.cli.options;

import java.util.function.Consumer;
import org.etcdbench.cluster.existing.LeftoverCheck;
import picocli.CommandLine.Option;

/** The option that removes keys left in an existing cluster by earlier runs. */
@Heading(Heading.Group.EXISTING)
public final class LeftoverOptions {
  public static final String REMOVE = "--remove-leftovers";

  @Option(
      names = REMOVE,
      description =
          "Before starting, delete the keys that earlier runs left under /etcd-bench/. Keys of active runs and of runs that used --keep are not deleted.")
  private boolean remove;

  public boolean remove() {
    return remove;
  }

  /** Returns a check that reports leftover keys and, if requested, deletes them. */
  public LeftoverCheck check(Consumer<String> tell) {
    return new LeftoverCheck(remove, tell);
  }
}
