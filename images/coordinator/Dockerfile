# The coordinator of a cluster, and the command `ballast`. `images/build --context FOLDER` makes the
# folder to build it in; any builder takes that, and BASE may be any Debian 12.
ARG BASE=debian:12-slim
FROM ${BASE} AS parts
COPY . /context
RUN /context/assemble packages
RUN /context/assemble coordinator

FROM scratch
COPY --from=parts /image /
ARG VERSION=unknown
ARG REVISION=unknown
ARG CREATED=unknown
LABEL org.opencontainers.image.title="Ballast coordinator" \
      org.opencontainers.image.description="The Ballast coordinator and the ballast CLI, which operate an Apache Kafka cluster" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.created="${CREATED}"
ENV PATH=/usr/bin:/opt/java/bin JAVA_HOME=/opt/java LANG=C.UTF-8
USER 10001:10001
ENTRYPOINT ["/usr/bin/ballast-init"]
