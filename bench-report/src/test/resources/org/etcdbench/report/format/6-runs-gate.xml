<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="etcd-bench gate quick" tests="11" failures="3" errors="0" skipped="1" time="0.000" timestamp="2026-01-31T12:00:00">
  <properties>
    <property name="Result" value="20260131T120000Z-quick"/>
    <property name="Baseline" value="20260131T120000Z-quick"/>
  </properties>
  <testcase classname="etcd-bench.gate.quick" name="the result can be compared with the baseline" time="0.000">
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <failure message="REGRESSION: worse" type="REGRESSION">623.3/s before, 480.8/s now 0.770x 0.756-0.790</failure>
    <system-out>
baseline=623.3/s
now=480.8/s
ratio=0.770x
95% CI=0.756-0.790
pairs=100% smaller
p=0.002
verdict=REGRESSION: worse
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <failure message="REGRESSION: worse" type="REGRESSION">4.096 ms before, 5.120 ms now 1.279x 1.235-1.309</failure>
    <system-out>
baseline=4.096 ms
now=5.120 ms
ratio=1.279x
95% CI=1.235-1.309
pairs=100% larger
p=0.002
verdict=REGRESSION: worse
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <system-out>
baseline=20763/s
now=20763/s
ratio=1.000x
95% CI=0.970-1.031
pairs=even
p=1.000
verdict=pass: the same
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <system-out>
baseline=11.73 ms
now=11.73 ms
ratio=1.000x
95% CI=0.972-1.029
pairs=even
p=1.000
verdict=pass: the same
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean qps" time="0.000">
    <system-out>
baseline=24933/s
now=33245/s
ratio=1.333x
95% CI=1.299-1.369
pairs=100% larger
p=0.002
verdict=improvement: better
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean latency.p99" time="0.000">
    <system-out>
baseline=9.814 ms
now=7.361 ms
ratio=0.750x
95% CI=0.705-0.797
pairs=100% smaller
p=0.002
verdict=improvement: better
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=3 key_size=8 value_size=256 key_space=100000 driver=lean errors" time="0.000">
    <failure message="TOO MANY: more than 0.1%" type="ERRORS">0% before, 0.4% now</failure>
    <system-out>
baseline=0%
now=0.4%
verdict=TOO MANY: more than 0.1%
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range linearizable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean errors" time="0.000">
    <system-out>
baseline=0%
now=0%
verdict=pass
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="range serializable all 100/100 members=3 key_size=8 value_size=256 key_space=100000 driver=lean errors" time="0.000">
    <system-out>
baseline=0%
now=0%
verdict=pass
</system-out>
  </testcase>
  <testcase classname="etcd-bench.gate.quick" name="put leader 1/1 members=5" time="0.000">
    <skipped message="not checked: missing from the baseline"/>
  </testcase>
</testsuite>
