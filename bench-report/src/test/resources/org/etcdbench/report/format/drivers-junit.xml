<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-bench quick" tests="7" failures="1" errors="0" skipped="1" time="3600.000" timestamp="2026-01-31T12:00:00">
  <properties>
    <property name="Result" value="20260131T120000Z-quick"/>
    <property name="etcd-bench version" value="0.1.0"/>
    <property name="etcd version" value="3.6.4, etcd on the PATH"/>
    <property name="Drivers" value="lean: netty 4.2.17, epoll; jetcd: jetcd 0.8.7, grpc-java 1.84.0"/>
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
    <skipped message="INVALID: 1 of 5 measurements is invalid: overloaded. Set a lower rate with -p rate=N."/>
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
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=jetcd" time="12.855">
    <system-out>
runs=3
requests=1500
errors=0
qps=580.1
qps_error_pct=1.21
latency_mean_ms=1.720
latency_p50_ms=1.514
latency_p90_ms=2.626
latency_p99_ms=4.403
latency_max_ms=8.209
service_p99_ms=4.403
littles_law_pct=-0.20
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 10@1000/s members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="12.000">
    <system-out>
runs=3
requests=4000
errors=0
qps=1000.0
qps_error_pct=0.00
offered_per_sec=1000.0
latency_mean_ms=1.531
latency_p50_ms=1.441
latency_p90_ms=1.918
latency_p99_ms=2.664
latency_p999_ms=3.305
latency_max_ms=4.041
service_p99_ms=2.605
start_delay_p999_ms=0.210
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 10@1000/s members=3 key_size=8 value_size=256 key_space=100000 driver=jetcd" time="12.000">
    <system-out>
runs=3
requests=4000
errors=0
qps=1000.0
qps_error_pct=0.00
offered_per_sec=1000.0
latency_mean_ms=1.530
latency_p50_ms=1.439
latency_p90_ms=1.923
latency_p99_ms=2.609
latency_p999_ms=3.215
latency_max_ms=4.180
service_p99_ms=2.574
start_delay_p999_ms=0.201
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
  <testcase classname="etcd-bench.quick" name="put leader 10@500..6000/s members=3 key_size=8 value_size=256 key_space=100000 driver=lean" time="24.000">
    <failure message="10.0 % of the 12000 requests that were due" type="OVERLOADED">INVALID put leader 10@500..6000/s driver=lean
  OVERLOADED: 10.0 % of the 12000 requests that were due</failure>
    <system-out>
runs=3
requests=26000
errors=0
qps=3062.5
qps_error_pct=0.00
offered_per_sec=3250.0
latency_mean_ms=38.219
latency_p50_ms=2.001
latency_p90_ms=122.880
latency_p99_ms=306.446
latency_p999_ms=484.966
latency_max_ms=802.179
service_p99_ms=2.564
start_delay_p999_ms=483.131
generator_cpu_us=24.50
generator_busiest_thread_pct=31.00
full_key_size=8
</system-out>
  </testcase>
</testsuite>
