using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker.Migrations;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>The current code takes over a platform that an earlier release created.</summary>
public sealed class UpgradeTests
{
    private const string Truststore = "cluster-ca.crt";

    /// <summary>The guard that this field turned on is now always on.</summary>
    private static readonly string[] RemovedFields = ["spec.policies[0].acknowledgeDataLoss"];

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public void Live_resources_are_read_without_losing_a_field(string name)
    {
        var resources = new Release(name)
            .ReadObjects()
            .Where(live => live.Key.Type.Group == ResourceKinds.Group)
            .ToList();

        Assert.NotEmpty(resources);
        Assert.All(resources, live =>
        {
            var kind = ResourceKinds.Get(live.Key.Type.Kind);
            var written = JsonSerializer.SerializeToElement(
                ResourceJson.Read(kind, live.Json),
                kind.ClrType,
                ResourceJson.Options
            );
            foreach (var part in (string[])["spec", "status"])
                Assert.Empty(
                    Paths(live.Json.GetProperty(part), part)
                        .Except(Paths(written.GetProperty(part), part))
                        .Except(RemovedFields)
                );
        });
    }

    [Fact]
    public void Operation_records_are_read_without_losing_a_field()
    {
        var release = new Release("523cb95e");
        var records = release
            .Operations.SelectMany(release.ReadOperation)
            .Concat(release.ReadObjects())
            .Where(live => live.Key.Type == ResourceType.KafkaOperations)
            .ToList();

        Assert.Contains(records, live => live.At("spec", "history") is not null);
        Assert.All(records, live =>
        {
            var written = Assert.IsType<KafkaOperation>(KafkaOperation.Read(live)).ToObject();
            Assert.Equal(
                (live.Key, Hash(live, "spec"), Hash(live, "status")),
                (written.Key, Hash(written, "spec"), Hash(written, "status"))
            );
        });
    }

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public void Unchanged_repository_is_accepted_and_plans_only_one_restart_of_each_Kafka_node(string name)
    {
        var release = new Release(name);
        var objects = release.ReadObjects().ToLookup(live => live.Key.Type);
        var observed = KafkaState
            .Read(release.KafkaState)
            .AddTo(
                ObservedState.Unknown with
                {
                    Objects = Release.Types.ToImmutableDictionary(
                        type => type,
                        type => objects[type].ToImmutableDictionary(live => live.Key)
                    ),
                }
            );
        var files = release
            .ReadManifests()
            .SetItems(release.ReadEditedManifests())
            .Select(file =>
                ManifestParser.Parse(file.Key, Encoding.UTF8.GetBytes(file.Value!), ManifestLimits.Default)
            );

        var revision = RevisionReader.Read(World.Commit, files, LiveRatchet.For(World.Commit, observed));

        Assert.Empty(revision.Errors);
        var changes = Planner.Plan(revision, observed, PlanPolicy.Default, includeInProgress: true).Changes;
        Assert.All(changes, change =>
        {
            // The change of a topic only records its ID in the status.
            Assert.True(
                change.Effects.IsEmpty || !ResourceKinds.Get(change.Key.Kind).GeneratedTypes.IsEmpty,
                $"{change.Key}"
            );
            // A field that an old rendering lacks looks like one that was removed.
            var isOldRendering = name != "523cb95e" && change.Operation == ChangeOperation.Restore;
            Assert.True(
                change.Operation == ChangeOperation.Update || isOldRendering,
                $"{change.Operation} {change.Key}"
            );
            Assert.Null(change.Blocked);
            Assert.All(change.Effects, effect =>
                Assert.True(
                    effect is ClusterEffect.RestartNodes or Effect.ApplyObject { Exists: true },
                    effect.Describe()
                )
            );
        });
        var restarts = changes.SelectMany(change => change.Effects).OfType<ClusterEffect.RestartNodes>();
        var nodes = objects[ResourceType.Pods]
            .Where(pod => IsKafkaNode(pod) || IsConnectWorker(pod) || (IsProxy(pod) && !HasAcks(pod)))
            .Select(pod => pod.Key.Name);
        Assert.Equal(nodes.Order(), restarts.SelectMany(restart => restart.Pods).Order());
    }

    /// <summary>
    /// The simulated Kafka has only empty topics, so the worker has to apply every setting, user and connector again.
    /// That exercises the code that could rotate a credential or restart a pod.
    /// </summary>
    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public async Task Upgrade_restarts_each_Kafka_node_once_and_rotates_no_credential(string name)
    {
        var release = new Release(name);
        var recorded = release.ReadObjects();
        await using var platform = new ReleasePlatform(age: TimeSpan.FromMinutes(10));
        platform.Restore(recorded.Select(live => WithHostAddress(live, recorded)));
        platform.RestoreTopics();
        await platform.RestoreSchemasAsync();
        platform.Git.Commit("Add the platform", release.ReadManifests());
        if (release.ReadEditedManifests() is { IsEmpty: false } edited)
            platform.Git.Commit("Follow the changelog", edited);
        var created = new ConcurrentQueue<string>();
        platform.Kubernetes.Store.Subscribe(change =>
        {
            if (change.Type == WatchEventType.Added && change.Object.Key.Type == ResourceType.Pods)
                created.Enqueue(change.Object.Key.Name);
        });
        var nodes = recorded.Where(live => live.Key.Type == ResourceType.Pods && IsKafkaNode(live)).ToList();
        var jobs = recorded.Where(live => live.Key.Type == ResourceType.Pods && RunsWorkerImage(live));
        var proxies = recorded.Where(live => live.Key.Type == ResourceType.Pods && IsProxy(live) && !HasAcks(live));
        var workers = recorded.Where(live => live.Key.Type == ResourceType.Pods && IsConnectWorker(live));
        string[] names =
        [
            .. nodes
                .Concat(jobs)
                .Concat(proxies)
                .Concat(workers)
                .Select(pod => pod.Key.Name)
                .Order(StringComparer.Ordinal),
        ];

        await platform.StartAsync(release.HasInstallation);
        await platform.WaitAsync(() => Task.FromResult(DescribeMissingRestarts(platform, [.. names.Except(created)])));
        await platform.WaitUntilReadyAsync(release);

        Assert.Equal(names, created.Order(StringComparer.Ordinal));
        Assert.DoesNotContain(platform.Objects, live => live.Annotation("gitopskafka.io/quotas") is not null);

        Assert.All(platform.Objects.Where(IsTruststoreOfNodes), secret =>
            Assert.Single(
                Certificate.ReadAll(Encoding.UTF8.GetString(secret.At("data", Truststore)!.Value.GetBytesFromBase64()))
            )
        );

        Assert.All(
            platform.Objects.Where(live => live.Key.Name.EndsWith("-ca-key", StringComparison.Ordinal)),
            secret => Assert.Empty(OwnerReference.AllOf(secret))
        );

        // The first check of an external server or a mirror records a baseline, which may already exist.
        var objects = platform.Objects.Where(live => !IsBaseline(live) || recorded.Any(old => old.Key == live.Key));
        objects = objects.Where(live => !IsRecordOfHandledRotation(live, recorded));
        var gainsAddresses = nodes.Exists(pod => pod.Status.HostIp is null);
        var (before, after) = (Contents(recorded, gainsAddresses), Contents(objects, gainsAddresses));
        Assert.True(before.SequenceEqual(after), string.Join('\n', before.Except(after).Concat(after.Except(before))));
        await platform.WaitAsync(() => Task.FromResult(string.Join('\n', FindLeasesNotRenewed(recorded, platform))));
        await platform.WaitAsync(() => Task.FromResult(string.Join('\n', FindUnconvertedOrigins(platform))));
    }

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public void Origin_annotations_are_converted_to_a_record_of_the_live_manifest(string name)
    {
        var resources = new Release(name)
            .ReadObjects()
            .Where(live => live.Annotation("gitopskafka.io/change") is not null)
            .ToList();

        Assert.NotEmpty(resources);
        Assert.All(resources, live =>
        {
            var record = Assert.IsType<AppliedManifest>(OriginAnnotations.Convert(live));
            Assert.True(record.Describes(live));
            Assert.Equal(live.Annotation("gitopskafka.io/change"), record.ChangeId);
            Assert.Equal(
                live.Annotation("gitopskafka.io/changed-in") ?? live.Annotation(MetadataKeys.Commit) ?? "",
                record.ChangedIn
            );
            Assert.Equal(
                live.Annotation("gitopskafka.io/file") ?? "",
                $"{record.Repository} {record.Branch} {record.File}".Trim()
            );
        });
    }

    [Fact]
    public void Hash_of_the_applied_defaults_is_read_from_its_annotation()
    {
        var cluster = new Release("523cb95e")
            .ReadObjects()
            .Single(live => live.Key is { Type.Kind: KafkaCluster.KindName, Name: "gitopskafka-events" });

        Assert.Matches("^[0-9a-f]{64}$", OriginAnnotations.DefaultsHashOf(cluster));
    }

    [Theory]
    [MemberData(nameof(Release.NamesWithInstallation), MemberType = typeof(Release))]
    public void Sla_history_is_read_without_losing_a_result(string name)
    {
        var objects = new Release(name).ReadObjects();
        var stored = Assert.Single(objects, IsSlaHistory);
        var cluster = objects.Single(live => stored.IsOwnedBy(live.Uid));

        var history = SlaHistoryConfigMap.Read(stored, cluster.Uid, out var invalidLines);

        Assert.Equal(0, invalidLines);
        Assert.NotEmpty(history.Buckets);
        var written = SlaHistoryConfigMap.Render(cluster, history, SlaHistoryConfigMap.WriteIdOf(stored)!, stored);
        Assert.Equal((stored.Key, Hash(stored, "data")), (written.Key, Hash(written, "data")));
    }

    private static IEnumerable<ObjectKey> FindUnconvertedOrigins(ReleasePlatform platform) =>
        from live in platform.Objects
        where live is { Key.Type.Group: ResourceKinds.Group, IsTerminating: false }
        where OriginAnnotations.Convert(live) is not null
        select live.Key;

    /// <summary>If a release used other Leases, an old and a new pod would both lead during the upgrade.</summary>
    private static IEnumerable<string> FindLeasesNotRenewed(
        IEnumerable<KubeObject> recorded,
        ReleasePlatform platform
    ) =>
        from lease in recorded
        where lease.Key.Type == ResourceType.Leases
        join live in platform.Objects on lease.Key equals live.Key
        where Hash(live, "spec") == Hash(lease, "spec")
        select $"{lease.Key} was not renewed";

    private static bool IsBaseline(KubeObject live) =>
        live.Key.Type == ResourceType.ConfigMaps
        && (
            live.Key.Name.EndsWith("-baseline", StringComparison.Ordinal)
            || live.Key.Name.EndsWith(".mirror-ledger", StringComparison.Ordinal)
        );

    /// <summary>A value that a user's Secret has handled gets a record that is finished from the start.</summary>
    private static bool IsRecordOfHandledRotation(KubeObject live, IEnumerable<KubeObject> recorded) =>
        live.Key.Type == ResourceType.KafkaOperations
        && KafkaOperation.Read(live)
            is {
                Spec: { Type: "credential-rotation", Cause: "automatic" },
                Status.Phase: OperationPhase.Succeeded
            } record
        && recorded.Any(old =>
            old.Key == ResourceKinds.ObjectOf(record.Resource) && old.Status.Text("rotation") == record.Spec.Request
        );

    private static bool IsSlaHistory(KubeObject live) => live.Label(SlaHistoryConfigMap.Label) is not null;

    private static bool ChangesWhileRunning(KubeObject live) =>
        live.Key.Type == ResourceType.Leases
        || live.Key == ReleaseInstallation.EventCluster.RequestsKey
        || IsSlaHistory(live);

    private static string DescribeMissingRestarts(ReleasePlatform platform, string[] pods)
    {
        var resources = platform.Objects.Where(live =>
            live.Key.Type.Group == ResourceKinds.Group && !live.IsConditionTrue("Ready")
        );
        return pods.Length == 0
            ? ""
            : string.Join('\n', pods.Concat(resources.Select(live => $"{live.Key} {live.At("status", "conditions")}")));
    }

    /// <summary>
    /// Adds the address that a kubelet reports. The simulated kubelet of the first two recordings reported none, and a
    /// broker with a node port cannot restart without it.
    /// </summary>
    private static KubeObject WithHostAddress(KubeObject live, IEnumerable<KubeObject> recorded)
    {
        if (live.Key.Type != ResourceType.Pods || !IsKafkaNode(live) || live.Status.HostIp is not null)
            return live;
        var key = new ObjectKey(ResourceType.Nodes, "", live.At("spec", "nodeName")!.Value.GetString()!);
        var addresses = recorded.Single(node => node.Key == key).At("status", "addresses")!.Value;
        var json = live.ToNode();
        json["status"]!["hostIP"] = addresses[0].GetProperty("address").GetString();
        return KubeObject.Of(live.Key.Type, json);
    }

    /// <summary>Returns whether a key of a Secret contains the addresses of the node ports of <c>orders</c>.</summary>
    private static bool HasHostAddress(string key) =>
        key == "login.properties" || key.StartsWith("orders-brokers-", StringComparison.Ordinal);

    private static bool IsKafkaNode(KubeObject live) =>
        live.Label(MetadataKeys.Role) is "broker" or "controller" or "combined" or "zookeeper";

    /// <summary>The pods of backups and restores run the image of the worker, so every upgrade restarts them.</summary>
    private static bool RunsWorkerImage(KubeObject live) =>
        live.Label(MetadataKeys.Cluster)?.Split('.') is ["backup" or "restore", _, ..];

    /// <summary>The start script of a Connect worker has changed since each recorded release.</summary>
    private static bool IsConnectWorker(KubeObject live) =>
        live.Label(MetadataKeys.Cluster)?.Split('.') is ["connect", _, ..];

    private static bool IsProxy(KubeObject live) => live.Label(MetadataKeys.Cluster)?.Split('.') is ["proxy", _, ..];

    /// <summary>A proxy of the first release restarts, because it lacks the default <c>acks=all</c>.</summary>
    private static bool HasAcks(KubeObject pod) =>
        pod.Json.GetRawText().Contains("KARAPACE_PRODUCER_ACKS", StringComparison.Ordinal);

    private static bool IsTruststoreOfNodes(KubeObject live) =>
        live.Key.Name is "shared-brokers-certs" or "shared-controllers-certs";

    /// <summary>The identity and contents of each object, apart from what the restart of the nodes changes.</summary>
    /// <param name="gainsAddresses">Whether <see cref="WithHostAddress"/> has completed the recording.</param>
    private static string[] Contents(IEnumerable<KubeObject> objects, bool gainsAddresses) =>
        [.. objects.OrderBy(live => live.Key).Select(live => ContentsOf(live, gainsAddresses))];

    private static string ContentsOf(KubeObject live, bool gainsAddresses)
    {
        if (live.Key.Type == ResourceType.Secrets)
        {
            var files =
                from file in live.At("data")!.Value.EnumerateObject()
                where !(IsTruststoreOfNodes(live) && file.Name == Truststore)
                where !(gainsAddresses && HasHostAddress(file.Name))
                select $"{file.Name}={CanonicalJson.Hash(file.Value)}";
            return $"{live.Key} {live.Uid} {live.IsTerminating} {string.Join(' ', files.Order(StringComparer.Ordinal))}";
        }

        var mayRestart = IsKafkaNode(live) || RunsWorkerImage(live) || IsProxy(live) || IsConnectWorker(live);
        if (mayRestart && live.Key.Type == ResourceType.Pods)
            return $"{live.Key}";
        var isRendered =
            live.Key.Type == ResourceType.NetworkPolicies
            || (mayRestart && (live.Key.Type == ResourceType.StatefulSets || live.Key.Type == ResourceType.ConfigMaps));
        return isRendered || RunsWorkerImage(live) || ChangesWhileRunning(live)
            ? $"{live.Key} {live.Uid}"
            : $"{live.Key} {live.Uid} {live.IsTerminating} {Hash(WithoutUpgradedFields(live), "spec")} {Hash(live, "data")}";
    }

    private static KubeObject WithoutUpgradedFields(KubeObject live)
    {
        var json = live.ToNode();
        foreach (var policy in json["spec"]?["policies"]?.AsArray() ?? [])
            policy!.AsObject().Remove("acknowledgeDataLoss");
        if (live.Key.Type == ResourceType.Services)
            json["spec"]!["selector"]?.AsObject().Remove(HeadlessSelector.Label);
        return KubeObject.Of(live.Key.Type, json);
    }

    private static string Hash(KubeObject live, string field) =>
        live.At(field) is { } json ? CanonicalJson.Hash(json) : "";

    private static IEnumerable<string> Paths(JsonElement json, string path) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject()
                .SelectMany(field => Paths(field.Value, $"{path}.{field.Name}")),
            JsonValueKind.Array => json.EnumerateArray().SelectMany((item, index) => Paths(item, $"{path}[{index}]")),
            _ => [path],
        };
}
