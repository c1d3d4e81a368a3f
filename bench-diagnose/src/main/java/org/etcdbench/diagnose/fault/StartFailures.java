package org.etcdbench.diagnose.fault;

import static org.etcdbench.core.observe.log.Versions.ALL;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4_TO_3_6;
import static org.etcdbench.core.observe.log.Versions.FROM_3_5;
import static org.etcdbench.core.observe.log.Versions.FROM_3_6;
import static org.etcdbench.core.observe.log.Versions.UNTIL_3_4;

import java.util.List;
import org.etcdbench.core.observe.log.Phrases;

/**
 * The fatal errors that an operator can cause, each with its advice. The phrases count only in a
 * fatal line, because a running member logs some of them for other reasons. etcd's remaining fatal
 * messages report a failed system call, damaged data or a bug.
 */
final class StartFailures {
  static final List<Symptom> SYMPTOMS =
      List.of(
          Symptom.of(Fault.MEMBERSHIP_REJECTED, ALL.print("error validating peerURLs"))
              .titled("its --initial-cluster differs from the member list")
              .advising(
                  "Compare it with etcdctl member list. A new member must first be added with etcdctl member add, and then started with the settings that this command prints. If it is not new, keep its data, and check --data-dir and its volume."),
          Symptom.of(Fault.DATA_LOCKED, ALL.print("file already locked")),
          Symptom.of(Fault.UNRESOLVED_NAME, ALL.print(" to match --initial-cluster=")),
          configuration(
              "etcd 3.7 removed the --experimental-* flags. Look this one up in etcd --help: use its name without that prefix, or the matching entry of --feature-gates. Check all members before you upgrade the next.",
              Phrases.external("flag provided but not defined: -experimental-")),
          configuration(
              "This version of etcd has no such flag. Correct or remove it; etcd --help lists the valid ones. The flags of the v2 API, such as --enable-v2, were removed in 3.6.",
              Phrases.external("flag provided but not defined")),
          configuration(
              "Correct the flag that the error names; etcd --help shows its form.",
              ALL.print("is not a valid flag"),
              Phrases.external(
                  " for flag -",
                  "invalid boolean value",
                  "flag needs an argument",
                  "bad flag syntax")),
          configuration(
              "Set it either as a flag or as an ETCD_ variable, not as both. Check the environment file of the service or pod.",
              FROM_3_4.print("is shadowed by corresponding command-line flag")),
          configuration(
              "Find the process that has the port with ss -ltnp. Stop it if it is an earlier etcd, or change the port in the --listen-* flags.",
              Phrases.external("bind: address already in use")),
          configuration(
              "This host does not have that address. Correct it in the --listen-* flags, or start etcd after the network is up. If the peer address has changed, also run etcdctl member update.",
              Phrases.external("bind: cannot assign requested address")),
          configuration(
              "Give the user that runs etcd access to what the error names. It must own the whole data directory, also after a restore as root, and be able to read its certificates and keys.",
              Phrases.external("permission denied", "operation not permitted")),
          configuration(
              "--initial-cluster must have an entry with this member's --name and exactly its --initial-advertise-peer-urls. No two members may share a name or a URL.",
              ALL.print(
                  "couldn't find local name",
                  "missing from --initial-",
                  "error setting up initial cluster",
                  "has duplicate url",
                  "member exists with identical ID",
                  "initial cluster unset"),
              FROM_3_4.print("two member with same name"),
              UNTIL_3_4.print("two members with the given name")),
          configuration(
                  "A member without data, and with --initial-cluster-state=existing, needs a running peer. Check the peer URLs in --initial-cluster, the firewall and the peer certificates. If it had data before, check --data-dir and its volume.",
                  ALL.print("cannot fetch cluster info from peer urls"))
              .titled("it reached no peer of the cluster that it should join"),
          configuration(
              "Each https URL needs a certificate and its key, as PEM files. Check the paths in --cert-file, --key-file and --trusted-ca-file, and in the same flags with --peer-.",
              ALL.print("KeyFile and CertFile", "must be provided for client url"),
              FROM_3_5.print("must be provided for metrics secure url"),
              Phrases.external(
                  "x509: ",
                  "tls: ",
                  ".crt: no such file",
                  ".key: no such file",
                  ".pem: no such file")),
          configuration(
              "Check the type, the options and the key files in --auth-token.",
              ALL.print("auth: invalid auth options"),
              FROM_3_4.print("auth: invalid auth signature method", "auth: missing key data")),
          configuration(
              "A discovery token starts one cluster only once. Use a new token for a new cluster, and etcdctl member add for an existing one. If this member had data, check --data-dir.",
              ALL.print("discovery URL should not be set"),
              FROM_3_4.print("do not reuse discovery token"),
              FROM_3_4_TO_3_6.print("has been registered with discovery service")),
          configuration(
              "The data directory has the subdirectory proxy of a v2 proxy. Give the member its own --data-dir. From 3.6, use etcd grpc-proxy as a proxy.",
              ALL.print("member and proxy directories exist"),
              FROM_3_6.print("v2 http proxy has already been deprecated")),
          configuration(
              "Check that --data-dir and --wal-dir name writable directories, and that their volumes are mounted.",
              ALL.print(
                  "cannot access data directory",
                  "cannot access member directory",
                  "cannot write to member directory",
                  "cannot write to WAL directory"),
              FROM_3_4.print(
                  "failed to list data directory", "failed to create snapshot directory"),
              UNTIL_3_4.print("error listing data dir", "create snapshot directory error")),
          Symptom.of(Fault.CRASH, ALL.print("failed to purge "))
              .advising(
                  "Check whether the data directory was moved, deleted or unmounted while the member ran. Put it back before you restart the member."),
          Symptom.of(Fault.VERSION_MISMATCH, ALL.print("incompatible with current running cluster"))
              .advising(
                  "Start a new member with the minor version that etcdctl endpoint status --cluster shows. It reports the same error if it cannot read the version of any peer."),
          Symptom.of(Fault.MEMBERSHIP, FROM_3_4.print("too many learner members"))
              .titled("the cluster has more learners than it allows")
              .advising(
                  "Compare the learners in etcdctl member list with --max-learners. If this followed an upgrade to 3.6, return the member to 3.5, and upgrade all members to the latest 3.5 release first: before 3.5.24, a promotion could be missing from the database."));

  private StartFailures() {}

  private static Symptom configuration(String advice, Phrases... phrases) {
    return Symptom.of(Fault.BAD_CONFIGURATION, phrases).advising(advice);
  }
}
