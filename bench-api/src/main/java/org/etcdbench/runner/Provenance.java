package org.etcdbench.runner;

import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.PairSide;

/** The build of etcd that a result measured, and the result's partner in a comparison. */
record Provenance(Optional<String> gitSha, Optional<PairSide> pair) {
  static final Provenance UNKNOWN = new Provenance(Optional.empty(), Optional.empty());

  /**
   * Describes one of the results of an experiment.
   *
   * @param etcd the binary that the job's members run, if it is a file on this machine
   * @param ids those of all results, the reference first
   * @param index that of the job's result
   */
  static Provenance of(
      Job job, Optional<EtcdBinary> etcd, List<String> ids, int index, RunOptions options)
      throws InterruptedException {
    Optional<String> gitSha = etcd.isPresent() ? gitSha(etcd.get(), options) : Optional.empty();
    // a resumed result that states no commit may have had another build
    boolean oneBuild =
        job.resumed().stream()
            .allMatch(earlier -> earlier.stored().environment().etcdCommit().equals(gitSha));
    Optional<String> ofAllRuns = gitSha.filter(sha -> oneBuild);
    if (ids.size() == 1) {
      return new Provenance(ofAllRuns, Optional.empty());
    }
    boolean reference = index == 0;
    Optional<String> checksum =
        etcd.filter(binary -> reference && gitSha.isEmpty()).flatMap(EtcdBinary::sha256);
    PairSide side = new PairSide(index, ids.get(reference ? 1 : 0), checksum.orElse(null));
    return new Provenance(ofAllRuns, Optional.of(side));
  }

  static Optional<String> gitSha(EtcdBinary etcd, RunOptions options) throws InterruptedException {
    return LocalEtcd.binaries(options.environment(), line -> {}).gitSha(etcd);
  }

  BenchResult addTo(BenchResult result) {
    BenchResult built = gitSha.map(result::withEtcdGitSha).orElse(result);
    return pair.map(built::withPair).orElse(built);
  }
}
