package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.ScenarioKey;
import org.jspecify.annotations.Nullable;

/** Maps English and Chinese table headings to columns. */
final class Headings {
  private static final Pattern OTHER = Pattern.compile("[^\\p{L}\\p{N}%./]+");
  private static final Pattern IN_BYTES =
      Pattern.compile("(?:[\\s(\\[/_,]|\\bin\\s|单位[:\\s]*)+(?:b|bytes?|字节)[)\\]\\s]*$");

  /** Qualifiers such as "number of" and "count", which do not affect a heading's meaning. */
  private static final Pattern COUNT =
      Pattern.compile(
          "^(?:the )?(?:total )?(?:(?:number|no\\.?|nr\\.?|num|n|count|amount) (?:of )?)?"
              + "(?:concurrent |parallel |total |(?:etcd|grpc)(?: |(?=\\p{IsHan})))*|(?: count| number| num| ?总数| ?数量| ?个数| ?数目)$");

  /** In Chinese, the possessive particle and the spaces around Latin words are optional. */
  private static final Pattern PARTICLES =
      Pattern.compile(" ?的 ?|(?<=\\p{IsHan}) | (?=\\p{IsHan})");

  /** Far more than any known heading; longer text could exhaust the stack of a pattern. */
  private static final int MAX_CHARS = 200;

  private static final CharMatcher IN_NUMBERS = CharMatcher.anyOf("0123456789.,");

  private static final Map<String, Column> NAMES = new HashMap<>();

  static {
    key(ScenarioKey.MEMBERS, "members", "member", "nodes", "node", "servers", "replicas", "peers");
    key(ScenarioKey.MEMBERS, "cluster size", "cluster members", "cluster nodes", "instances");
    key(ScenarioKey.MEMBERS, "节点数", "节点", "成员数", "成员", "集群规模", "集群大小", "集群节点数", "集群节点");
    key(ScenarioKey.MEMBERS, "服务器数", "实例数", "副本数", "etcd节点数");
    key(ScenarioKey.OPERATION, "operation", "op", "type", "write/read", "read/write", "request");
    key(ScenarioKey.OPERATION, "operation type", "request type", "method", "workload", "r/w");
    key(ScenarioKey.OPERATION, "操作", "操作类型", "类型", "读写", "读/写", "写/读", "读写类型", "方式", "方法");
    key(ScenarioKey.OPERATION, "操作方式", "读写方式", "请求类型", "请求方式");
    key(ScenarioKey.TARGET, "target", "target etcd server", "target server", "target member");
    key(ScenarioKey.TARGET, "leader/all member/linearizable/serializable", "target/consistency");
    key(ScenarioKey.TARGET, "target or consistency", "leader/all members", "target / consistency");
    key(ScenarioKey.TARGET, "target node", "target nodes", "target members", "strategy", "policy");
    key(ScenarioKey.TARGET, "目标", "目标节点", "目标服务器", "目标 etcd 服务器", "目标/一致性", "目标节点/一致性");
    key(ScenarioKey.TARGET, "策略", "请求策略", "访问策略", "请求目标", "请求节点");
    key(ScenarioKey.CONSISTENCY, "consistency", "read consistency", "consistency level");
    key(ScenarioKey.CONSISTENCY, "consistency mode", "read mode");
    key(ScenarioKey.CONSISTENCY, "一致性", "读一致性", "一致性级别", "读取一致性", "一致性模式");
    key(ScenarioKey.KEY_SIZE, "key size", "keysize", "key", "key length", "key bytes");
    key(ScenarioKey.KEY_SIZE, "键大小", "key大小", "键长度", "key长度", "键");
    key(ScenarioKey.VALUE_SIZE, "value size", "valuesize", "value", "value length", "value bytes");
    key(ScenarioKey.VALUE_SIZE, "val size", "val", "payload size", "payload", "data size");
    key(ScenarioKey.VALUE_SIZE, "值大小", "value大小", "值长度", "value长度", "值");
    key(ScenarioKey.KEY_SPACE, "key space", "key space size", "键空间");
    key(ScenarioKey.CONNS, "connections", "connection", "conns", "conn", "连接数", "连接", "并发连接数");
    key(ScenarioKey.CLIENTS, "clients", "client", "concurrency", "threads", "workers", "客户端数");
    key(ScenarioKey.CLIENTS, "客户端", "并发数", "并发客户端数", "并发", "并发度", "并发量", "线程数", "客户数");
    for (ScenarioKey key : ScenarioKey.values()) {
      key(key, plain(key.label()));
    }
    put(Column.Plain.REQUESTS, "requests", "number of keys", "keys", "key count", "operations");
    put(Column.Plain.REQUESTS, "request count", "request number", "number of operations");
    put(Column.Plain.REQUESTS, "请求数", "请求总数", "总请求数", "请求", "请求量", "key数量");
    put(Column.Plain.REQUESTS, "键数量", "key数", "键数", "key个数", "key总数", "键个数", "键总数");
    put(Column.Plain.ERRORS, "errors", "failed requests", "failures", "failed", "错误数", "失败数", "错误");
    put(Column.Plain.RUNS, "runs", "number of runs", "运行次数");
    put(Column.Plain.VERDICT, "verdict");
    put(Column.Plain.FORMER_HEADING, VariantColumns.HEADING);
    put(Column.Plain.LATENCY_THROTTLED, "latency throttled");
    put(Column.Plain.RESUMED_STOPS, "resumed stops");
    put(Column.Plain.ETCD_VERSION, "etcd version", "version", "etcd", "etcd版本", "版本");
  }

  private Headings() {}

  private static void key(ScenarioKey key, String... names) {
    put(new Column.Key(key), names);
  }

  private static void put(Column column, String... names) {
    for (String name : names) {
      NAMES.put(withoutParticles(name), column);
    }
  }

  /** Returns a heading's column, or {@link Column.Plain#UNREAD} if it is unknown. */
  static Column of(String heading) {
    // every row of a table is tried as a header row
    if (heading.length() > MAX_CHARS || IN_NUMBERS.matchesAllOf(heading)) {
      return Column.Plain.UNREAD;
    }
    String text = CellText.heading(heading);
    Column exact = NAMES.get(plain(text));
    if (exact != null) {
      return exact;
    }
    return FigureHeading.of(text).or(() -> repeated(text)).orElseGet(() -> counted(text));
  }

  /** Reads a heading with a synonym or a translation in brackets, as in {@code 节点数 (nodes)}. */
  private static Optional<Column> repeated(String text) {
    return Remark.of(text)
        .filter(remark -> counted(remark.value()).equals(counted(remark.text())))
        .map(remark -> counted(remark.value()))
        .filter(column -> column != Column.Plain.UNREAD);
  }

  private static Column counted(String text) {
    String name = plain(IN_BYTES.matcher(text).replaceFirst(""));
    @Nullable Column known = NAMES.get(name);
    return known != null
        ? known
        : NAMES.getOrDefault(COUNT.matcher(name).replaceAll("").strip(), Column.Plain.UNREAD);
  }

  private static String plain(String text) {
    return withoutParticles(OTHER.matcher(text).replaceAll(" ").strip());
  }

  private static String withoutParticles(String text) {
    return PARTICLES.matcher(text).replaceAll("");
  }

  /**
   * Whether the cells form a header row: a measurement heading, either alone or with another
   * recognized heading.
   */
  static boolean in(List<String> cells, Meanings meanings) {
    List<Column> columns =
        cells.stream().filter(cell -> !cell.isBlank()).map(meanings::column).toList();
    long figures = columns.stream().filter(Column.Figure.class::isInstance).count();
    long known = columns.stream().filter(column -> column != Column.Plain.UNREAD).count();
    return figures > 0 && (known > 1 || columns.size() == 1);
  }
}
