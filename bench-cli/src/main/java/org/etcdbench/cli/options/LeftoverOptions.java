package org.etcdbench.cli.options;

import java.util.function.Consumer;
import org.etcdbench.core.cluster.existing.LeftoverCheck;
import picocli.CommandLine.Option;

/** What is done about keys that earlier runs left in members that we did not start. */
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

  /** Finds them, says so, and deletes them if that is asked for. */
  public LeftoverCheck check(Consumer<String> tell) {
    return new LeftoverCheck(remove, tell);
  }
}
