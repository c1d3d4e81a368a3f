package org.etcdbench.diagnose.fault;

import static org.etcdbench.core.observe.log.Versions.ALL;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4_TO_3_5;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4_TO_3_6;
import static org.etcdbench.core.observe.log.Versions.FROM_3_5;
import static org.etcdbench.core.observe.log.Versions.FROM_3_5_TO_3_6;
import static org.etcdbench.core.observe.log.Versions.FROM_3_6;
import static org.etcdbench.core.observe.log.Versions.ONLY_3_3;
import static org.etcdbench.core.observe.log.Versions.ONLY_3_4;
import static org.etcdbench.core.observe.log.Versions.ONLY_3_5;
import static org.etcdbench.core.observe.log.Versions.ONLY_3_6;
import static org.etcdbench.core.observe.log.Versions.UNTIL_3_4;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.observe.log.Phrases;

/** The phrases by which etcd reports each {@link Fault}, in a log or to a client. */
public final class KnownSymptoms {
  /** The symptom of a fatal line that has no other. */
  public static final Symptom CRASH = Symptom.of(Fault.CRASH);

  private static final List<Symptom> GENERAL =
      List.of(
          // not the word CORRUPT within the name of an environment variable
          Symptom.of(
              Fault.CORRUPTION,
              ALL.compose(" CORRUPT", ":CORRUPT"),
              ALL.print("corrupt cluster", "found data inconsistency"),
              FROM_3_4.print(
                  "hashes must match", "found different hash values", "found hash mismatch"),
              FROM_3_6.print("compaction hash mismatch"),
              ONLY_3_5.print("failed compaction hash check"),
              UNTIL_3_4.print(", expected hash ", ", peer revision ", "mismatched hashes")),
          Symptom.of(
              Fault.DISK_FULL, Phrases.external("no space left on device", "disk quota exceeded")),
          Symptom.of(
              Fault.DISK_ERROR, Phrases.external("input/output error", "read-only file system")),
          Symptom.of(
              Fault.DAMAGED_DATA,
              ALL.print(
                  "freepages: failed",
                  "crc mismatch",
                  "cannot be repaired",
                  "Was the raft log corrupted",
                  "invalid database",
                  "checksum error",
                  "wal: file not found",
                  "max entry size limit exceeded",
                  "wal: snapshot not found",
                  "wal: snapshot mismatch",
                  "wal: slice bounds out of range",
                  "wal: conflicting metadata",
                  "of the backend is missing",
                  "does not match with snapshot",
                  "unexpected smaller revision",
                  "invalid page type",
                  "invalid freelist page",
                  "already freed",
                  "file size too small"),
              FROM_3_4.print(
                  "snap file is corrupt",
                  "failed to recover v3 backend",
                  "failed to find database snapshot file",
                  "Page expected to be",
                  "failed to repair WAL",
                  "range failed to find revision pair",
                  "failed to unmarshal mvccpb.KeyValue"),
              FROM_3_4_TO_3_6.print("failed to recover from snapshot"),
              FROM_3_6.print("do not increase continuously"),
              UNTIL_3_4.print(
                  "corrupted snapshot file",
                  "recovering backend from snapshot error",
                  "recovered store from snapshot error",
                  "range cannot find rev"),
              Phrases.external("signal SIGBUS")),
          Symptom.of(Fault.CLUSTER_MISMATCH, ALL.print("cluster ID mismatch")),
          Symptom.of(
              Fault.MEMBERSHIP_REJECTED,
              ALL.print(
                  "permanently removed from the cluster",
                  "has already been bootstrapped",
                  "member count is unequal")),
          Symptom.of(
              Fault.CERTIFICATE_EXPIRED,
              Phrases.external("certificate has expired", "tls: expired certificate")),
          Symptom.of(
              Fault.OUT_OF_FILES,
              ALL.print("of etcd process is too low"),
              Phrases.external("too many open files")),
          Symptom.of(
              Fault.OUT_OF_MEMORY,
              Phrases.external(
                  "out of memory",
                  "cannot allocate memory",
                  "oom-kill",
                  "OOM killer",
                  "Out of memory: Kill")),
          Symptom.of(
              Fault.DATA_LOCKED,
              FROM_3_4.print("flocked by another process"),
              UNTIL_3_4.print("holds the file lock")),
          Symptom.of(
              Fault.UNRESOLVED_NAME,
              FROM_3_4.print("failed to resolve URL Host"),
              ONLY_3_3.print("failed resolving host", "could not resolve host")),
          // the journal does not show that a line of a text log is fatal
          Symptom.of(
              Fault.BAD_CONFIGURATION,
              ALL.print(
                  "cannot access data directory",
                  "couldn't find local name",
                  "missing from --initial-",
                  "error setting up initial cluster"),
              FROM_3_4.print("failed to verify flags", "conflicting environment variable"),
              UNTIL_3_4.print("error verifying flags"),
              Phrases.external(
                  "bind: address already in use", "bind: cannot assign requested address")),
          Symptom.of(
              Fault.QUOTA,
              ALL.compose("NOSPACE"),
              ALL.print(
                  "exceeded backend quota", "etcdserver: no space", "database space exceeded")),
          Symptom.of(
              Fault.SNAPSHOT_FAILED,
              FROM_3_4.print(
                  "failed to send database snapshot", "failed to save incoming database snapshot"),
              UNTIL_3_4.print("failed to be sent out")),
          Symptom.of(
              Fault.FEW_FILES,
              FROM_3_4.print("80% of file descriptors"),
              UNTIL_3_4.compose("80% of the file descriptor limit")),
          Symptom.of(
                  Fault.VERSION_MISMATCH,
                  FROM_3_5_TO_3_6.print(
                      "illegal v2store content", "disallowed custom content in v2store"),
                  ONLY_3_6.print("disallowed v2 WAL"))
              .titled("it has data of the v2 API, which etcd 3.6 refuses")
              .advising(
                  "Upgrade no further member, and return this one to 3.5 with its data. Run etcdutl check v2store --data-dir DIR of the latest 3.5 release, which also checks the WAL. Then follow the section on the v2 store in etcd's guide on upgrading to 3.6."),
          Symptom.of(
                  Fault.VERSION_MISMATCH,
                  ALL.print("lower than determined cluster version"),
                  FROM_3_6.compose(".0\" is not supported"),
                  FROM_3_6.print("Failed to validate schema"),
                  ONLY_3_4.print("unsupported storage version"))
              .titled("its data belongs to another version of etcd")
              .advising(
                  "Keep its data, and start the version that it ran before. To go back by a minor version, follow etcd's downgrade guide, which prepares the data while the newer version runs."),
          Symptom.of(
              Fault.VERSION_MISMATCH,
              ALL.print("version incompatibility"),
              FROM_3_4.print("version of remote member is not compatible"),
              FROM_3_4_TO_3_5.print("failed to check version compatibility"),
              FROM_3_6.print("failed version compatibility check"),
              ONLY_3_5.print("not allowed to join when downgrade is enabled"),
              UNTIL_3_4.print("server version incompatible", "the running cluster version")),
          Symptom.of(Fault.APPLY_LAG, ALL.print("etcdserver: too many requests")),
          Symptom.of(
              Fault.MAINTENANCE_FAILED,
              ALL.print("failed to defragment"),
              FROM_3_4.print(
                  "compaction encountered error",
                  "failed auto periodic compaction",
                  "failed auto revision compaction"),
              FROM_3_5.print("Failed compaction")),
          Symptom.of(Fault.TLS_REJECTED, Phrases.external("x509: ", "tls: ")),
          Symptom.of(
              Fault.CLOCK_DRIFT,
              FROM_3_4.print("high clock drift"),
              UNTIL_3_4.print("clock difference against peer")),
          RefusedChange.LEARNER_LIMIT.symptom());

  /** In the order of the faults, and for each fault with the specific advice first. */
  private static final List<Symptom> OF_FATAL_LINES =
      Stream.concat(StartFailures.SYMPTOMS.stream(), GENERAL.stream())
          .sorted(Comparator.comparing(Symptom::fault))
          .toList();

  /** Rules out most warnings in one pass. */
  private static final Phrases ANY_GENERAL =
      Phrases.of(GENERAL.stream().map(Symptom::phrases).toArray(Phrases[]::new));

  private KnownSymptoms() {}

  /** The first symptom in a message or an error. The text must not contain users' keys. */
  public static Optional<Symptom> in(String text) {
    return ANY_GENERAL.occurIn(text) ? first(GENERAL, text) : Optional.empty();
  }

  /** Like {@link #in}, for a line after which the process ends. */
  public static Symptom inFatal(String text) {
    return first(OF_FATAL_LINES, text).orElse(CRASH);
  }

  public static List<Symptom> all() {
    return OF_FATAL_LINES;
  }

  private static Optional<Symptom> first(List<Symptom> symptoms, String text) {
    for (Symptom symptom : symptoms) {
      if (symptom.phrases().occurIn(text)) {
        return Optional.of(symptom);
      }
    }
    return Optional.empty();
  }
}
