using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>
/// A namespace with external clusters, topics and users. Resources are named as <c>KIND/NAME</c>. Disposing of the team
/// deletes them, so that the platform does not keep polling a broker that has stopped. Not thread-safe.
/// </summary>
internal sealed class ExternalTeam(LivePlatform platform, string @namespace) : IAsyncDisposable
{
    /// <summary>The default name of the cluster, and of the Secret with its credentials.</summary>
    public const string Legacy = "legacy";

    public const string LegacyCluster = $"ExternalKafkaCluster/{Legacy}";

    private const string ApiVersion = "gitopskafka.io/v1alpha1";

    private bool _hasPushed;

    public string Namespace => @namespace;

    public IEnumerable<PlatformEvent> Events =>
        platform.Events.All.Select(arrival => arrival.Envelope.Data).Where(data => data.About.Namespace == @namespace);

    public static async Task<ExternalTeam> CreateAsync(LivePlatform platform, string @namespace)
    {
        var team = new ExternalTeam(platform, @namespace);
        await team.ApplyAsync($"apiVersion: v1\nkind: Namespace\nmetadata: {{name: {@namespace}}}\n");
        return team;
    }

    /// <param name="spec">Further fields of the spec, in YAML's flow style.</param>
    public string Cluster(KafkaConnectionSpec connection, string spec = "", string name = Legacy) =>
        GuardedCluster(connection, $"allowDataLoss: true, {spec}", name)
            .Replace("metadata: {", $"metadata: {{{SimulatedApprover.OfDataLoss}, ", StringComparison.Ordinal);

    /// <summary>Returns a cluster without <c>allowDataLoss</c>, which the first commit of a source cannot approve.</summary>
    public string GuardedCluster(KafkaConnectionSpec connection, string spec = "", string name = Legacy) =>
        Manifest(
            "ExternalKafkaCluster",
            name,
            $"connection: {JsonSerializer.Serialize(connection, ResourceJson.Options)}, {ManagedServer.Complete(spec)}"
        );

    public string Topic(string name, string spec = "partitions: 1", string cluster = $"name: {Legacy}") =>
        Manifest("KafkaTopic", name, $"clusterRef: {{kind: ExternalKafkaCluster, {cluster}}}, {spec}");

    public string User(string name, string spec, string cluster = $"name: {Legacy}") =>
        Manifest("KafkaUser", name, $"clusterRef: {{kind: ExternalKafkaCluster, {cluster}}}, {spec}");

    /// <summary>Returns the field <c>acls</c> with one entry for a topic.</summary>
    public static string Acl(string topic, string operations) =>
        $"acls: [{{resource: {{type: topic, name: {topic}}}, operations: [{operations}]}}]";

    public Task SetSecretAsync(IEnumerable<KeyValuePair<string, string>> values, string name = Legacy) =>
        ApplyAsync(
            JsonSerializer.Serialize(
                new
                {
                    apiVersion = "v1",
                    kind = "Secret",
                    metadata = new { name, @namespace },
                    data = values.ToDictionary(
                        entry => entry.Key,
                        entry => System.Text.Encoding.UTF8.GetBytes(entry.Value),
                        StringComparer.Ordinal
                    ),
                }
            )
        );

    public async Task ApplyAsync(string manifests)
    {
        var unapproved = manifests.Replace($"{SimulatedApprover.OfDataLoss}, ", "", StringComparison.Ordinal);
        (await platform.Kubectl.ApplyAsync(unapproved, default)).EnsureSuccess();
        if (unapproved != manifests)
            await Eventually.TrueAsync(ApproveClustersAsync, $"the clusters of {@namespace} to be approved");
    }

    /// <summary>Replaces all manifests of the team in Git, and returns the SHA of the commit.</summary>
    public async Task<string> PushAsync(string? manifests, string author = "ada")
    {
        _hasPushed = true;
        var sha = await platform.WorkingCopy.CommitAndPushAsync(
            new Dictionary<string, string?>(StringComparer.Ordinal) { [$"{@namespace}/kafka.yaml"] = manifests },
            $"Work of {author} on {@namespace}",
            default,
            $"{author} <{author}@example.com>"
        );
        await platform.SendHookAsync();
        return sha;
    }

    /// <summary>Prunes all resources. It adds another cluster, because a commit without manifests deletes nothing.</summary>
    public Task<string> PruneAsync() =>
        PushAsync(
            Cluster(new KafkaConnectionSpec { BootstrapServers = platform.Kafka.BootstrapServers }, name: "spare")
        );

    public Task<string> KubectlAsync(params IEnumerable<string> arguments) =>
        platform.Kubectl.GetAsync(default, ["--namespace", @namespace, .. arguments]);

    public Task<KubeObject?> FindAsync(string resource)
    {
        var parts = resource.Split('/');
        var type = parts[0] == "Secret" ? ResourceType.Secrets : ResourceKinds.Get(parts[0]).Type;
        return platform.Api.GetAsync(new ObjectKey(type, @namespace, parts[1]), default);
    }

    /// <summary>Waits until a condition has the reason for the current spec, and returns its message.</summary>
    public async Task<string> WaitForAsync(string resource, string type, string reason, TimeSpan? timeout = null)
    {
        KubeObject? live = null;
        try
        {
            return await Eventually.GetAsync(
                async () =>
                {
                    live = await FindAsync(resource);
                    var condition = FindCondition(live, type);
                    return condition?.Reason == reason && condition.ObservedGeneration == live!.Generation
                        ? condition.Message
                        : null;
                },
                $"{resource} to report {reason} in {type}",
                timeout
            );
        }
        catch (Xunit.Sdk.TrueException timedOut)
        {
            throw new TimeoutException($"{timedOut.Message}, but its status is {live?.At("status")}", timedOut);
        }
    }

    /// <summary>Waits until each resource is up to date, and is no longer blocked.</summary>
    public async Task WaitForReadyAsync(params string[] resources)
    {
        foreach (var resource in resources)
        {
            var reason = resource.Split('/')[0] switch
            {
                "KafkaTopic" => "TopicReady",
                "KafkaUser" => "UserReady",
                _ => "Connected",
            };
            await WaitForAsync(resource, "Ready", reason, TimeSpan.FromMinutes(3));
            await WaitForUnblockedAsync(resource);
        }
    }

    public Task WaitForUnblockedAsync(string resource) =>
        Eventually.TrueAsync(
            async () => FindCondition(await FindAsync(resource), "Blocked") is null,
            $"{resource} to be unblocked"
        );

    public Task WaitForDeletionAsync(string resource) =>
        Eventually.TrueAsync(async () => await FindAsync(resource) is null, $"{resource} to be deleted");

    public async ValueTask DisposeAsync()
    {
        if (_hasPushed)
            await platform.WaitForRevisionAsync(await PushAsync(null));

        // The webhook denies the deletion of a cluster that is in use, and a user waits for its cluster.
        await KubectlAsync("delete", "kafkatopics,kafkausers,schemas,kafkaconnectors", "--all", "--wait=false");
        await Eventually.TrueAsync(
            async () =>
                await platform.Kubectl.RunAsync(default, "-n", @namespace, "delete", "gkek,gkesr,gkec", "--all")
                    is { ExitCode: 0 },
            $"the clusters of {@namespace} to be deleted"
        );
    }

    /// <summary>An approval that kubectl creates with its resource does not count, so a person gives it afterward.</summary>
    /// <returns>Whether each cluster is applied, or is blocked for another reason.</returns>
    private async Task<bool> ApproveClustersAsync()
    {
        var list = await platform.Api.ListAsync(
            ResourceKinds.Get("ExternalKafkaCluster").Type,
            @namespace,
            null,
            default
        );
        var unapplied = list.Items.Where(live => live.Annotation(MetadataKeys.DesiredHash) is null).ToList();
        foreach (var live in unapplied.Where(live => NeededApproval.Of(live) is not null))
            await KubectlAsync(
                "annotate",
                "--overwrite",
                "gkek",
                live.Key.Name,
                $"{MetadataKeys.Approve}=allowDataLoss=true until 2098-01-01"
            );
        return unapplied.TrueForAll(live => FindCondition(live, "Blocked") is { Reason: not NeededApproval.Code });
    }

    private static Condition? FindCondition(KubeObject? live, string type) =>
        live
            ?.At("status", "conditions")
            ?.Deserialize<List<Condition>>(ResourceJson.Options)!
            .Find(condition => condition.Type == type);

    public string Manifest(string kind, string name, string spec) =>
        $$"""
            ---
            apiVersion: {{ApiVersion}}
            kind: {{kind}}
            metadata: {name: {{name}}, namespace: {{@namespace}} }
            spec: { {{spec}} }

            """;
}
