using System.Net;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Run.Commands;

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

    private ObjectKey LeaseKey => new(ResourceType.Leases, sourceNamespace, Lease.RunName);

    private bool IsWatched => new WatchScope(Key.Type, watchedNamespaces).Covers(sourceNamespace);

    public async Task CreateAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (!IsWatched)
        {
            console.Warn($"--namespace does not include {sourceNamespace}, so {Consequence}; add it to the list");
            return;
        }

        try
        {
            var live = await api.GetAsync(Key, cancellationToken);
            if (live is null)
                await CreateConfigMapAsync(cancellationToken);
            else if (!IsFromRun(live))
                return;
            await AcquireAsync(isNew: live is null, now, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            console.Warn($"cannot create {Key} with {LeaseKey}, so {Consequence}: {failure.Message}");
        }
    }

    /// <summary>
    /// Renews the Lease until it is canceled, and then completes normally. The Lease shows that the
    /// ConfigMap of a killed process is outdated.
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
                    console.Warn($"cannot renew {LeaseKey}, so status reports no process: {failure.Message}");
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
            if (
                !IsWatched
                || await api.GetAsync(LeaseKey, cancellationToken) is not { } lease
                || new Lease(lease).Holder != RunProcess.Current
            )
                return;
            var live = await api.GetAsync(Key, cancellationToken);
            if (live is not null && IsFromRun(live))
            {
                if (Suspension.IsAnnotated(live))
                    return;
                await api.DeleteAsync(Key, live.Uid, cancellationToken);
            }

            await api.DeleteAsync(LeaseKey, lease.Uid, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            console.Warn($"cannot delete {Key}, so its status is outdated: {failure.Message}");
        }
    }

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
        // A process that does not hold the Lease still reports its status in the ConfigMap, so it renews the Lease too.
        if (await api.GetAsync(LeaseKey, cancellationToken) is { } lease)
            await api.ApplyAsync(
                lease.ToApplyPatch("spec", new JsonObject { ["renewTime"] = Lease.Format(now) }),
                ApplyOptions.CliPatch,
                cancellationToken
            );
    }

    /// <param name="isNew">Whether this process has created the ConfigMap, so that no holder has a claim to it.</param>
    private async Task AcquireAsync(bool isNew, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var live = await api.GetAsync(LeaseKey, cancellationToken);
        InstallationObjects.RequireState(live);
        if (!isNew && live is not null && !RunProcess.HasExited(new Lease(live).Holder))
            return;
        var json = Lease.CreateManifest(LeaseKey);
        json["spec"] = new JsonObject { ["holderIdentity"] = RunProcess.Current, ["renewTime"] = Lease.Format(now) };
        var desired = Preconditions.Require(KubeObject.Of(LeaseKey.Type, json), live);
        await api.ApplyAsync(desired, new ApplyOptions(MetadataKeys.FieldManager), cancellationToken);
    }

    private async Task CreateConfigMapAsync(CancellationToken cancellationToken)
    {
        var metadata = new JsonObject
        {
            ["name"] = Key.Name,
            ["namespace"] = sourceNamespace,
            ["labels"] = new JsonObject { [MetadataKeys.Cluster] = RepositoryConfigMap.ClusterLabel },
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
