package org.etcdbench.cli;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What etcdctl 3.6 and curl print for a healthy cluster. Its members are named NAME-1 and so on.
 *
 * @param number distinguishes its IDs and addresses from those of other clusters and of fixtures
 * @param first the number of its first member, which leads
 * @param index the raft index of all members
 */
record HealthyOutputs(String name, int number, int first, int size, long index) {
  HealthyOutputs(String name, int number) {
    this(name, number, 1, 3, 1000L * number);
  }

  String id(int member) {
    return "e%03x%02x0000000001".formatted(number, member);
  }

  String clusterId() {
    return "f%03x000000000001".formatted(number);
  }

  String url(int member) {
    return "https://198.51.%s.%s:2379".formatted(number, member);
  }

  /** A command with its prompt. */
  String command(String arguments) {
    return "$ etcdctl --endpoints " + url(first) + " " + arguments + "\n";
  }

  private List<String> each(IntFunction<String> text) {
    return IntStream.range(first, first + size).mapToObj(text).toList();
  }

  private String lines(IntFunction<String> line) {
    return each(line).stream().collect(Collectors.joining("\n", "", "\n"));
  }

  private String peerUrl(int member) {
    return url(member).replace(":2379", ":2380");
  }

  String list() {
    return lines(
        i -> "%s, started, %s-%s, %s, %s, false".formatted(id(i), name, i, peerUrl(i), url(i)));
  }

  String listJson() {
    List<String> members =
        each(
            i ->
                "{\"ID\":\"%s\",\"name\":\"%s-%s\",\"peerURLs\":[\"%s\"],\"clientURLs\":[\"%s\"]}"
                    .formatted(id(i), name, i, peerUrl(i), url(i)));
    return "{\"header\":{\"cluster_id\":\"%s\"},\"members\":[%s]}\n"
        .formatted(clusterId(), String.join(",", members));
  }

  String status() {
    return lines(
        i ->
            "%s, %s, 3.5.30, 20 MB, %s, false, 4, %s, %4$s, "
                .formatted(url(i), id(i), i == first, index));
  }

  String statusJson() {
    String member =
        "{\"Endpoint\":\"%s\",\"Status\":{\"header\":{\"cluster_id\":\"%s\",\"member_id\":\"%s\"},\"version\":\"3.6.14\",\"dbSize\":20000000,\"dbSizeQuota\":8589934592,\"leader\":\"%s\",\"raftTerm\":4,\"raftIndex\":%s,\"raftAppliedIndex\":%5$s}}";
    return "["
        + String.join(
            ",", each(i -> member.formatted(url(i), clusterId(), id(i), id(first), index)))
        + "]\n";
  }

  String health() {
    return lines(i -> url(i) + " is healthy: successfully committed proposal: took = 2.1ms");
  }

  String hashes() {
    return lines(i -> url(i) + ", 1234567, 900");
  }

  /** The page of the first member. */
  String metrics(long dbBytes) {
    return lines(
            i ->
                i == first
                    ? "etcd_server_has_leader 1"
                    : "etcd_network_active_peers{Local=\"%s\",Remote=\"%s\"} 1"
                        .formatted(id(first), id(i)))
        + "etcd_mvcc_db_total_size_in_bytes %s\netcd_server_id{server_id=\"%s\"} 1\n"
            .formatted(dbBytes, id(first));
  }

  /** The member list and the status, with their commands. */
  String transcript() {
    return command("member list") + list() + command("endpoint status --cluster") + status();
  }
}
