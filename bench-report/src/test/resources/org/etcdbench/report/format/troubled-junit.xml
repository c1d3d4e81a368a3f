<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-bench quick" tests="6" failures="3" errors="0" skipped="2" time="3600.000" timestamp="2026-01-31T12:00:00">
  <properties>
    <property name="Result" value="20260131T120000Z-quick"/>
    <property name="etcd-bench version" value="0.1.0"/>
    <property name="etcd version" value="3.5.21,3.6.4, etcd on the PATH"/>
    <property name="Driver" value="lean, grpc-java 1.84.0, netty 4.2.17"/>
    <property name="Cluster" value="local: 3, 7 members"/>
    <property name="Host" value="8 CPUs (Sample CPU), 16.0 GiB memory, Linux 6.1.0 amd64, data on ext4"/>
    <property name="VM version" value="OpenJDK 64-Bit Server VM 17.0.15+6-Debian-1deb12u1"/>
    <property name="VM options" value="-Xmx1g"/>
    <property name="Profile" value="quick with runs=3"/>
    <property name="Started at" value="2026-01-31T12:00:00Z"/>
  </properties>
  <testcase classname="etcd-bench.quick" name="the result is complete" time="0.000">
    <failure message="4 runs of 3 scenarios measured, fewer than requested: the benchmark was interrupted." type="INTERRUPTED">4 runs of 3 scenarios measured, fewer than requested: the benchmark was interrupted.</failure>
  </testcase>
  <testcase classname="etcd-bench.quick" name="there are enough runs for a decision" time="0.000">
    <skipped message="PARTIAL: Stopped by the user after 4 runs."/>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="3.895">
    <system-out>
runs=1
requests=1500
errors=0
qps=642.3
latency_mean_ms=1.554
latency_p50_ms=1.368
latency_p90_ms=2.329
latency_p99_ms=4.104
latency_max_ms=5.208
service_p99_ms=4.104
littles_law_pct=-0.20
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 1/1 members=7 key_size=8 value_size=256 key_space=100000 driver=lean" time="12.700">
    <failure message="m2 became leader in iteration 2." type="LEADER_CHANGED+LITTLES_LAW">INVALID put leader 1/1 members=7
  run 2: LEADER_CHANGED: m2 became leader in iteration 2.
  LITTLES_LAW: X · W is 4.1 % off L.</failure>
    <system-out>
runs=2
requests=1500
errors=9
qps=389.5
qps_error_pct=25.52
latency_mean_ms=2.498
latency_p50_ms=2.173
latency_p90_ms=3.838
latency_p99_ms=6.304
latency_max_ms=9.494
service_p99_ms=6.304
littles_law_pct=-0.20
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="3.068">
    <failure message="6000 of 6000 requests failed." type="ERRORS">INVALID range serializable all 100/100 members=3
  run 1: ERRORS: 6000 of 6000 requests failed.</failure>
    <system-out>
runs=1
requests=6000
errors=6000
qps=0.0
littles_law_pct=-0.20
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="range serializable all 100/100 members=7 key_size=8 value_size=256 key_space=100000 driver=lean" time="0.000">
    <skipped message="nothing was measured"/>
  </testcase>
</testsuite>
