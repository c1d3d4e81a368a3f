package org.etcdbench.diagnose.evidence;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.etcdbench.diagnose.log.LogSigns;

/**
 * Finds in one pass which kinds of evidence a line may belong to, so that the rest of a support
 * bundle is not parsed. It is an Aho-Corasick automaton over ASCII.
 */
final class Signs {
  static final int LOG = 1;
  static final int JSON = 1 << 1;
  static final int FIO = 1 << 2;
  static final int PROMPT = 1 << 3;
  static final int TALOS = 1 << 4;
  static final int CLIENT_ERROR = 1 << 5;

  /** A terminal escape or a character outside ASCII, which may hide other signs. */
  static final int UNUSUAL = 1 << 6;

  /** A line in which another program may report on etcd. */
  static final int ABOUT_ETCD = 1 << 7;

  /** The characters beyond ASCII count as this one, which is DEL. */
  private static final char OTHER = 127;

  private static final int ALPHABET_BITS = 7;

  private static final Signs ALL =
      new Signs(
          Map.of(
              LOG,
              LogSigns.all(),
              ABOUT_ETCD,
              LogSigns.ABOUT_ETCD,
              JSON,
              List.of(
                  "\"dbSize\"",
                  "\"HashKV\"",
                  "\"peerURLs\"",
                  "\"health\"",
                  "\"alarms\"",
                  "\"raft_term\"",
                  "\"fio version\""),
              FIO,
              List.of(
                  "fio-", "): rw=", "fsync/fdatasync/", "sync percentiles", "percentile of fsync"),
              PROMPT,
              List.of("$ ", "# ", "% ", "==> ", "etcdctl "),
              TALOS,
              List.of("%) ", "%)\t"),
              CLIENT_ERROR,
              List.of("retry_interceptor"),
              UNUSUAL,
              List.of("\u001b", String.valueOf(OTHER))));

  /** The next state for each state and character. */
  private final char[] next;

  /** The signs that end in each state. */
  private final byte[] ending;

  private Signs(Map<Integer, List<String>> texts) {
    int most = 1 + texts.values().stream().flatMap(List::stream).mapToInt(String::length).sum();
    next = new char[most << ALPHABET_BITS];
    ending = new byte[most];
    char states = 1;
    for (Map.Entry<Integer, List<String>> sign : texts.entrySet()) {
      for (String text : sign.getValue()) {
        int state = 0;
        for (int i = 0; i < text.length(); i++) {
          int edge = (state << ALPHABET_BITS) + text.charAt(i);
          next[edge] = next[edge] == 0 ? states++ : next[edge];
          state = next[edge];
        }
        ending[state] |= sign.getKey().byteValue();
      }
    }
    linkSuffixes();
  }

  /** Lets each state continue like its longest suffix that is a state too. */
  private void linkSuffixes() {
    int[] suffix = new int[ending.length];
    Queue<Integer> queue = new ArrayDeque<>(List.of(0));
    while (!queue.isEmpty()) {
      int state = queue.remove();
      ending[state] |= ending[suffix[state]];
      for (int c = 0; c <= OTHER; c++) {
        int edge = (state << ALPHABET_BITS) + c;
        char viaSuffix = state == 0 ? 0 : next[(suffix[state] << ALPHABET_BITS) + c];
        if (next[edge] == 0) {
          next[edge] = viaSuffix;
        } else {
          suffix[next[edge]] = viaSuffix;
          queue.add((int) next[edge]);
        }
      }
    }
  }

  /** The signs in a line, as bits. */
  static int in(String line) {
    char[] next = ALL.next;
    byte[] ending = ALL.ending;
    int signs = 0;
    int state = 0;
    for (int i = 0; i < line.length(); i++) {
      state = next[(state << ALPHABET_BITS) + Math.min(line.charAt(i), OTHER)];
      signs |= ending[state];
    }
    return signs;
  }
}
