# After mvn -Pquick package:  docker build -t etcd-bench bench-dist
ARG BASE=debian:trixie-slim
FROM $BASE
COPY target/etcd-bench_*.deb /tmp/
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends /tmp/etcd-bench_*.deb etcd-server \
 && rm -rf /tmp/*.deb /var/lib/apt/lists/* \
 && useradd --uid 10001 --gid 0 --no-create-home --home-dir /work bench \
 && install -d -o bench -g 0 -m 775 /work
ENV LANG=C.UTF-8 HOME=/work ETCD_BENCH_ARCHIVE=/var/cache/etcd-bench
# Creates the class archive now, so that containers start faster.
RUN etcd-bench --version
USER 10001
WORKDIR /work
ENTRYPOINT ["etcd-bench"]
CMD ["--help"]
