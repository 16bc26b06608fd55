using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Install;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Run;

/// <summary>
/// Provides the <see cref="RepositoryConfigMap"/> while <c>run</c> is running, as an installation does. Without it, no
/// command could see a rejected commit or reach the source. It never deletes the ConfigMap of an installation or of
/// another process.
/// </summary>
/// <param name="watchedNamespaces">The watched namespaces, separated by commas; null for all namespaces.</param>
/// <param name="sourceNamespace">The namespace of the source, in which the reconciler reports.</param>
internal sealed class RepositoryStatusStore(
    IKubernetesApi api,
    CliConsole console,
    string? watchedNamespaces,
    string sourceNamespace = ResourceLocator.InstallationNamespace
)
{
    private const string Consequence = "status, reconcile and the console cannot see the repository";

    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(20);

    private ObjectKey Key => RepositoryConfigMap.KeyIn(sourceNamespace);

    private bool IsWatched => new WatchScope(Key.Type, watchedNamespaces).Covers(sourceNamespace);

    public async Task CreateAsync(CancellationToken cancellationToken)
    {
        if (!IsWatched)
        {
            console.Warn($"--namespace does not include {sourceNamespace}, so {Consequence}; add it to the list");
            return;
        }

        try
        {
            if (await api.GetAsync(Key, cancellationToken) is not { } live)
                await CreateConfigMapAsync(cancellationToken);
            else if (IsAbandoned(live))
                await AdoptAsync(live, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            console.Warn($"cannot create {Key}, so {Consequence}: {failure.Message}");
        }
    }

    /// <summary>
    /// Renews the heartbeat in the ConfigMap until it is canceled, and then completes normally. The heartbeat shows
    /// that the ConfigMap of a killed process is outdated.
    /// </summary>
    public async Task RenewAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        string? lastError = null;
        while (IsWatched && !cancellationToken.IsCancellationRequested)
        {
            try
            {
                await WriteHeartbeatAsync(time.GetUtcNow(), cancellationToken);
                lastError = null;
            }
            catch (KubernetesApiException failure)
            {
                if (failure.Message != lastError)
                    console.Warn($"cannot update {Key}, so status reports that nothing is running: {failure.Message}");
                lastError = failure.Message;
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
            {
                return;
            }

            await Task.Delay(HeartbeatInterval, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>
    /// Deletes the ConfigMap, because its status would become outdated and Helm could not install over it. A suspended
    /// source keeps it, so that a restart does not resume the source.
    /// </summary>
    public async Task DeleteAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (IsWatched && await api.GetAsync(Key, cancellationToken) is { } live && IsDisposable(live))
                await api.DeleteAsync(Key, live.Uid, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            console.Warn($"cannot delete {Key}, so its status is outdated: {failure.Message}");
        }
    }

    private static bool IsDisposable(KubeObject live) =>
        live.Annotation(MetadataKeys.RunBy) == RunProcess.Current && !Suspension.IsAnnotated(live) && IsFromRun(live);

    /// <summary>Earlier releases did not record the process.</summary>
    private static bool IsAbandoned(KubeObject live) =>
        IsFromRun(live) && (live.Annotation(MetadataKeys.RunBy) is not { } process || RunProcess.HasExited(process));

    /// <summary>
    /// A create has the field manager of the user agent. Any tool that has installed or adopted the ConfigMap has left
    /// another one.
    /// </summary>
    private static bool IsFromRun(KubeObject live)
    {
        var entries = live.ToNode()["metadata"]!["managedFields"]?.AsArray() ?? [];
        var managers = entries.Select(entry => (string?)entry!["manager"] ?? "").ToList();
        return managers.Contains(MetadataKeys.FieldManager)
            && managers.TrueForAll(manager =>
                manager is MetadataKeys.FieldManager or MetadataKeys.StatusManager
                || manager.StartsWith(MetadataKeys.CliManager, StringComparison.Ordinal)
            );
    }

    private async Task WriteHeartbeatAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        // A process that does not own the ConfigMap still reports its status there, so it renews an existing heartbeat.
        if (await api.GetAsync(Key, cancellationToken) is not { } live || live.Annotation(MetadataKeys.RunBy) is null)
            return;
        var time = now.UtcDateTime.ToString("O", CultureInfo.InvariantCulture);
        await api.ApplyAsync(
            live.ToAnnotationPatch(MetadataKeys.RunHeartbeat, time),
            ApplyOptions.CliPatch,
            cancellationToken
        );
    }

    private Task<KubeObject> AdoptAsync(KubeObject live, CancellationToken cancellationToken) =>
        api.ApplyAsync(
            live.ToApplyPatch("metadata", new JsonObject { ["annotations"] = CreateAnnotations() }),
            new ApplyOptions(MetadataKeys.FieldManager),
            cancellationToken
        );

    private async Task CreateConfigMapAsync(CancellationToken cancellationToken)
    {
        var metadata = new JsonObject
        {
            ["name"] = Key.Name,
            ["namespace"] = sourceNamespace,
            ["labels"] = new JsonObject { [MetadataKeys.Cluster] = RepositoryConfigMap.ClusterLabel },
            ["annotations"] = CreateAnnotations(),
        };
        var configMap = KubeObject.Of(Key.Type, Key.Type.NewObject(metadata));
        try
        {
            await api.CreateAsync(configMap, cancellationToken);
        }
        catch (KubernetesApiException missing) when (missing.Status == HttpStatusCode.NotFound)
        {
            await api.CreateAsync(RenderNamespace(), cancellationToken);
            await api.CreateAsync(configMap, cancellationToken);
        }
    }

    private static JsonObject CreateAnnotations() => new() { [MetadataKeys.RunBy] = RunProcess.Current };

    /// <summary>
    /// Without these labels, <c>install</c> would take the namespace for the user's and omit its Pod Security labels,
    /// and <c>uninstall</c> would not delete it.
    /// </summary>
    private KubeObject RenderNamespace()
    {
        var metadata = new JsonObject
        {
            ["name"] = sourceNamespace,
            ["labels"] = new JsonObject { [MetadataKeys.Operator] = "true" },
        };
        InstallLabels.AddTo(metadata, sourceNamespace);
        return KubeObject.Of(ResourceType.Namespaces, ResourceType.Namespaces.NewObject(metadata));
    }
}
