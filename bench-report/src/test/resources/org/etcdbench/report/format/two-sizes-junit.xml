<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-bench quick" tests="6" failures="0" errors="0" skipped="1" time="3600.000" timestamp="2026-01-31T12:00:00">
  <properties>
    <property name="Result" value="20260131T120000Z-quick"/>
    <property name="etcd-bench version" value="0.1.0"/>
    <property name="etcd version" value="3.6.4, etcd on the PATH"/>
    <property name="Driver" value="lean, grpc-java 1.84.0, netty 4.2.17"/>
    <property name="Cluster" value="local: 3, 7 members"/>
    <property name="Host" value="8 CPUs (Sample CPU), 16.0 GiB memory, Linux 6.1.0 amd64, data on ext4"/>
    <property name="VM version" value="OpenJDK 64-Bit Server VM 17.0.15+6-Debian-1deb12u1"/>
    <property name="VM options" value="-Xmx1g"/>
    <property name="Profile" value="quick with runs=3"/>
    <property name="Started at" value="2026-01-31T12:00:00Z"/>
  </properties>
  <testcase classname="etcd-bench.quick" name="the result is complete" time="0.000">
  </testcase>
  <testcase classname="etcd-bench.quick" name="there are enough runs for a decision" time="0.000">
    <skipped message="PRELIMINARY: 3 runs per test; a reliable result needs at least 5. For a reliable result, run: ./etcd-bench run quick --runs 5"/>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="11.912">
    <system-out>
runs=3
requests=1500
errors=0
qps=630.3
qps_error_pct=4.24
latency_mean_ms=1.583
latency_p50_ms=1.380
latency_p90_ms=2.404
latency_p99_ms=4.043
latency_max_ms=6.076
service_p99_ms=4.043
littles_law_pct=-0.20
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="1.436">
    <system-out>
runs=3
requests=6000
errors=0
qps=20966.1
qps_error_pct=1.06
latency_mean_ms=4.760
latency_p50_ms=4.192
latency_p90_ms=7.234
latency_p99_ms=11.575
latency_p999_ms=16.007
latency_max_ms=22.969
service_p99_ms=11.575
littles_law_pct=-0.20
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 1/1 members=7 key_size=8 value_size=256 key_space=100000 driver=lean" time="18.846">
    <system-out>
runs=3
requests=1500
errors=0
qps=400.0
qps_error_pct=7.07
latency_mean_ms=2.495
latency_p50_ms=2.179
latency_p90_ms=3.772
latency_p99_ms=6.197
latency_max_ms=12.385
service_p99_ms=6.197
littles_law_pct=-0.20
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="range linearizable all 100/100 members=7 key_size=8 value_size=256 key_space=100000 driver=lean" time="2.369">
    <system-out>
runs=3
requests=6000
errors=0
qps=12682.9
qps_error_pct=4.96
latency_mean_ms=7.869
latency_p50_ms=6.914
latency_p90_ms=11.928
latency_p99_ms=19.317
latency_p999_ms=26.837
latency_max_ms=33.467
service_p99_ms=19.317
littles_law_pct=-0.20
full_key_size=8
</system-out>
  </testcase>
</testsuite>
