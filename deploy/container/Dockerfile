# Build it after "./mvnw package", in the checkout: docker build -t coffer -f deploy/container/Dockerfile deploy
ARG BASE=docker.io/library/debian:trixie-slim
FROM ${BASE}

# A new volume takes the owner of its mount point, so those of the host folder and of further drives are made here.
RUN groupadd --gid 10001 coffer \
 && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /data --shell /usr/sbin/nologin coffer \
 && install -d -m 700 -o coffer -g coffer /data /keys /join $(seq -f /drives/%g 2 24)

# Unpacked here, not copied: the ahead-of-time cache knows files by their times, which a copy would round.
ADD target/coffer-*-linux-*.tar.gz /opt/
RUN cd /opt && ln -s coffer-* coffer && echo /data/node > coffer/node/data-folder && echo /keys > coffer/node/host-folder
COPY container/start container/ready container/join-secret container/roll-out /opt/coffer/container/

ENV PATH=/opt/coffer/container:/opt/coffer/bin:/usr/local/bin:/usr/bin:/bin
USER 10001:10001
WORKDIR /data
# Not /keys: a volume without a name is lost with its container, and so would the root key be.
VOLUME /data
# S3, KMS and STS; then the three ports between nodes.
EXPOSE 9000 7350 7351 7352
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=5s --start-period=2m CMD ["ready"]
ENTRYPOINT ["start"]
CMD ["serve"]
