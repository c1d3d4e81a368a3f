# shellcheck shell=sh
# Sourced by the benchmark scripts: selects the Java runtime, and rebuilds outdated benchmarks.
home=$(cd -- "$(dirname -- "$0")/.." && pwd)
jar=$home/bench-jmh/target/bench-jmh.jar

if [ -n "${JAVA_HOME:-}" ]; then
  java=$JAVA_HOME/bin/java
else
  java=java
fi

build() {
  if [ -f "$jar" ] && [ -z "$(find "$home/pom.xml" "$home"/bench-*/pom.xml "$home"/bench-*/src/main -newer "$jar" -print 2>/dev/null | head -n 1)" ]; then
    return
  fi
  echo "# Building the benchmarks ..." >&2
  (cd "$home" && mvn -q -B -Dstyle.color=never -DskipTests -Dspotless.check.skip=true \
    -Dcheckstyle.skip=true -Denforcer.skip=true -pl bench-jmh -am package </dev/null >&2)
}

# java_as_run ARGUMENT...: starts Java with the options that the launcher uses for run
java_as_run() {
  "$java" "@$home/config/jvm/common.args" "@$home/config/jvm/load.args" \
    "@$home/config/jvm/preallocated.args" "$@"
}

# median_ratio TEXT FILE CLIENT OTHER COLUMN: the median over the rounds of the ratio of two clients'
# figures. Each line of FILE starts with the round and the client.
median_ratio() {
  awk -v a="$3" -v b="$4" -v column="$5" '{ figure[$1, $2] = $column }
    END { for (round = 1; (round, b) in figure; round++) print figure[round, a] / figure[round, b] }' "$2" |
    sort -n | awk -v text="$1" '{ ratio[NR] = $1 }
      END { if (NR) printf "%s: %.2f (%.2f to %.2f)\n", text, (ratio[int((NR + 1) / 2)] + ratio[int(NR / 2) + 1]) / 2, ratio[1], ratio[NR] }'
}
