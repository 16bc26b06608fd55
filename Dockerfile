# One image for all processes: dotnet /app/GitOpsKafka.{Reconciler,Worker,Webhook,Backup,Ui}.dll, and the CLI /app/gitopskafka.dll.
# To use a mirror or your own base images, pass: --build-arg SDK=… --build-arg RUNTIME=…
ARG SDK=mcr.microsoft.com/dotnet/sdk:10.0
# The runtime image has no shell and no package manager.
ARG RUNTIME=mcr.microsoft.com/dotnet/aspnet:10.0-noble-chiseled
# The reconciler renders with these two static binaries. A replacement image must have the binary at the same path.
ARG KUSTOMIZE=registry.k8s.io/kustomize/kustomize:v5.8.1
ARG HELM=docker.io/alpine/helm:4.2.0

FROM ${KUSTOMIZE} AS kustomize
FROM ${HELM} AS helm

FROM ${SDK} AS build
WORKDIR /source
COPY . .
# The CLI references all processes, so publishing it publishes them too. Targeting one runtime saves 70 MB of libraries.
# NuGet extracts native libraries as readable only by their owner, and the image runs as another user.
# ReadyToRun compilation lets a new pod start faster and use less CPU during startup.
RUN dotnet publish cli --configuration Release --output /app --use-current-runtime --no-self-contained -p:PublishReadyToRun=true \
    && chmod -R a+rX /app && mkdir -p /usr/share/zoneinfo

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
