<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-bench kept-by-hand.md" tests="10" failures="3" errors="0" skipped="1" time="0.000" timestamp="2026-01-31T12:00:00">
  <properties>
    <property name="Result" value="20260131T120000Z-kept-by-hand"/>
    <property name="etcd-bench version" value="0.1.0"/>
    <property name="etcd version" value="3.5.16"/>
    <property name="Driver" value="other, imported from a Markdown table"/>
    <property name="Imported from" value="kept-by-hand.md with etcd_version=3.5.16"/>
    <property name="Imported at" value="2026-01-31T12:00:00Z"/>
  </properties>
  <testcase classname="etcd-bench.kept-by-hand_md" name="the result is complete" time="0.000">
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="there are enough runs for a decision" time="0.000">
    <skipped message="INVALID: 3 of 8 measurements are invalid: too many errors; throughput and latency do not match."/>
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="put leader 1/1 members=3 value_size=256 driver=other" time="0.000">
    <system-out>
runs=1
requests=10000
errors=0
qps=723.7
latency_mean_ms=1.380
latency_p99_ms=3.980
littles_law_pct=-0.13
</system-out>
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="put leader 1/1 members=7 value_size=256 driver=other" time="0.000">
    <system-out>
runs=1
requests=10000
errors=0
qps=385.6
latency_mean_ms=2.590
latency_p99_ms=6.010
littles_law_pct=-0.13
</system-out>
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="put all 100/100 members=3 value_size=1024 driver=other" time="0.000">
    <failure message="120 of 10000 requests failed (limit 0.1%)" type="ERRORS">INVALID put all 100/100 members=3 value_size=1024
  ERRORS: 120 of 10000 requests failed (limit 0.1%)</failure>
    <system-out>
runs=1
requests=10000
errors=120
qps=4768.0
latency_mean_ms=20.900
latency_p99_ms=58.600
littles_law_pct=-0.35
</system-out>
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="put all 100/100 members=7 value_size=1024 driver=other" time="0.000">
    <system-out>
runs=1
requests=10000
errors=0
qps=2192.0
latency_mean_ms=45.600
latency_p99_ms=134.000
littles_law_pct=-0.04
</system-out>
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="range serializable 100/100 members=3 value_size=256 driver=other" time="0.000">
    <failure message="8412/s x 95.9 ms = 806.7 requests in flight, but the test has 100 clients: the latency or the throughput is off by 8.1x, so they cannot both describe the same requests" type="LITTLES_LAW">INVALID range serializable 100/100 members=3 value_size=256
  LITTLES_LAW: 8412/s x 95.9 ms = 806.7 requests in flight, but the test has 100 clients: the latency or the throughput is off by 8.1x, so they cannot both describe the same requests</failure>
    <system-out>
runs=1
requests=10000
qps=8412.0
latency_mean_ms=95.900
littles_law_pct=706.71
</system-out>
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="range serializable 100/100 members=7 value_size=256 driver=other" time="0.000">
    <failure message="10608/s x 83 ms = 880.5 requests in flight, but the test has 100 clients: the latency or the throughput is off by 8.8x, so they cannot both describe the same requests" type="LITTLES_LAW">INVALID range serializable 100/100 members=7 value_size=256
  LITTLES_LAW: 10608/s x 83 ms = 880.5 requests in flight, but the test has 100 clients: the latency or the throughput is off by 8.8x, so they cannot both describe the same requests</failure>
    <system-out>
runs=1
requests=10000
qps=10608.0
latency_mean_ms=83.000
littles_law_pct=780.46
</system-out>
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="range members=3 driver=other" time="0.000">
    <system-out>
runs=1
latency_p99_ms=12.500
</system-out>
  </testcase>
  <testcase classname="etcd-bench.kept-by-hand_md" name="range members=7 driver=other" time="0.000">
    <system-out>
runs=1
latency_p99_ms=25.000
</system-out>
  </testcase>
</testsuite>
