# One image for all processes: dotnet /app/GitOpsKafka.{Reconciler,Worker,Webhook,Backup,Ui}.dll, and the CLI /app/gitopskafka.dll.
# To use a mirror or your own base images, pass: --build-arg SDK=… --build-arg RUNTIME=…
ARG SDK=mcr.microsoft.com/dotnet/sdk:11.0
# The runtime image has no shell and no package manager.
ARG RUNTIME=mcr.microsoft.com/dotnet/aspnet:11.0-resolute-chiseled
# The reconciler renders with these two static binaries. A replacement image must have the binary at the same path.
ARG KUSTOMIZE=registry.k8s.io/kustomize/kustomize:v5.8.1
ARG HELM=docker.io/alpine/helm:4.2.0

FROM ${KUSTOMIZE} AS kustomize-image
FROM ${HELM} AS helm

# The stages that run commands use the platform of the build machine, because .NET does not support QEMU. The classic
# builder sets neither BUILDPLATFORM nor TARGETARCH, and builds for its own platform.
FROM --platform=${BUILDPLATFORM:-linux} ${SDK} AS kustomize
ARG TARGETARCH
# The default Kustomize image exists only for amd64, so an arm64 build replaces its binary with the release for arm64.
# Byte 18 of an ELF file is the machine type, and b7 is arm64.
ARG KUSTOMIZE_ARM64_URL=https://github.com/kubernetes-sigs/kustomize/releases/download/kustomize%2Fv5.8.1/kustomize_v5.8.1_linux_arm64.tar.gz
ARG KUSTOMIZE_ARM64_SHA256=0953ea3e476f66d6ddfcd911d750f5167b9365aa9491b2326398e289fef2c142
COPY --from=kustomize-image /app/kustomize /app/kustomize
RUN case "${TARGETARCH:-$(uname -m)}" in arm64 | aarch64) \
      if [ "$(od -An -tx1 -j18 -N1 /app/kustomize)" != " b7" ]; then \
        curl --fail --silent --show-error --location --output /tmp/kustomize.tar.gz "$KUSTOMIZE_ARM64_URL" \
        && echo "$KUSTOMIZE_ARM64_SHA256  /tmp/kustomize.tar.gz" | sha256sum -c - \
        && tar -xzof /tmp/kustomize.tar.gz -C /app kustomize; \
      fi ;; \
    esac

FROM --platform=${BUILDPLATFORM:-linux} ${SDK} AS build
ARG TARGETARCH
WORKDIR /source
COPY . .
# The CLI references all processes, so publishing it publishes them too. Targeting one runtime saves 70 MB of libraries.
# NuGet extracts native libraries as readable only by their owner, and the image runs as another user.
# ReadyToRun compilation lets a new pod start faster and use less CPU during startup.
RUN if [ -n "$TARGETARCH" ]; then set -- --arch "$TARGETARCH"; else set -- --use-current-runtime; fi \
    && dotnet publish cli --configuration Release --output /app "$@" --no-self-contained -p:PublishReadyToRun=true \
    && cp LICENSE /app && chmod -R a+rX /app && mkdir -p /usr/share/zoneinfo

FROM ${RUNTIME}
COPY --from=kustomize /app/kustomize /usr/local/bin/kustomize
COPY --from=helm /usr/bin/helm /usr/local/bin/helm
ENV PATH=/usr/local/bin:$PATH
COPY --from=build /app /app
# Maintenance windows need time zone data, which the base image lacks.
COPY --from=build /usr/share/zoneinfo /usr/share/zoneinfo
# The root file system can be read-only: the spools, the local Git copy and /tmp (used for rendering) are volumes.
ENV DOTNET_EnableDiagnostics=0
USER 65532:65532
ENTRYPOINT ["dotnet"]
CMD ["/app/gitopskafka.dll", "--help"]
