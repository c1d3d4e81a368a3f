package org.etcdbench.core.result;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status reported by a member, or its failure to respond.
 *
 * @param endpoint the client URL
 * @param id the hexadecimal ID, as etcdctl prints it; empty without a response
 * @param version the etcd version; empty without a response
 * @param raftIndex the last committed index
 * @param dbSizeBytes size of the database file
 * @param errors the errors that the member reported, or why it did not respond
 * @param revision the latest revision; null if unknown
 * @param quotaBytes the database size above which writes are refused; null if unknown
 */
public record MemberStatus(
    String name,
    String endpoint,
    String id,
    String version,
    boolean leader,
    boolean learner,
    long raftTerm,
    long raftIndex,
    long raftAppliedIndex,
    long dbSizeBytes,
    long dbSizeInUseBytes,
    List<String> errors,
    @Nullable Long revision,
    @Nullable Long quotaBytes) {

  public MemberStatus {
    errors = List.copyOf(errors);
  }

  /** Creates the status of a member that did not respond. */
  public static MemberStatus silent(String name, String endpoint, String reason) {
    return new MemberStatus(
        name, endpoint, "", "", false, false, 0, 0, 0, 0, 0, List.of(reason), null, null);
  }

  /** Returns a copy with a different name. */
  public MemberStatus named(String other) {
    return copy(other, errors, quotaBytes);
  }

  public MemberStatus withQuota(long bytes) {
    return copy(name, errors, bytes);
  }

  /** Returns a copy with the error appended. */
  public MemberStatus withError(String error) {
    return copy(name, Stream.concat(errors.stream(), Stream.of(error)).toList(), quotaBytes);
  }

  private MemberStatus copy(String newName, List<String> newErrors, @Nullable Long newQuotaBytes) {
    return new MemberStatus(
        newName,
        endpoint,
        id,
        version,
        leader,
        learner,
        raftTerm,
        raftIndex,
        raftAppliedIndex,
        dbSizeBytes,
        dbSizeInUseBytes,
        newErrors,
        revision,
        newQuotaBytes);
  }

  public boolean answered() {
    return !id.isEmpty();
  }

  /** Returns the database quota in bytes, if known. */
  public Optional<Long> quota() {
    return Optional.ofNullable(quotaBytes);
  }

  /** Returns the unused database space that defragmentation would reclaim. */
  public long freeBytes() {
    return Math.max(0, dbSizeBytes - dbSizeInUseBytes);
  }
}
