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
