using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Clusters.Monitoring;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Unit.Platform.Planning;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>The current code takes over a platform that an earlier release created.</summary>
public sealed class UpgradeTests
{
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

    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public void Unchanged_repository_is_accepted_and_plans_no_change(string name)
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
            .Select(file =>
                ManifestParser.Parse(file.Key, Encoding.UTF8.GetBytes(file.Value!), ManifestLimits.Default)
            );

        var revision = RevisionReader.Read(World.Commit, files, LiveRatchet.For(World.Commit, observed));

        Assert.Empty(revision.Errors);
        var changes = Planner.Plan(revision, observed, PlanPolicy.Default, includeInProgress: true).Changes;
        Assert.Empty(
            changes.Select(change =>
                $"{change.Key}: {string.Join("; ", change.Effects.Select(effect => effect.Describe()))}"
            )
        );
    }

    /// <summary>
    /// The simulated Kafka starts empty, so the worker has to apply every topic, user and connector again.
    /// That exercises the code that could rotate a credential or restart a pod.
    /// </summary>
    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public async Task Upgrade_restarts_no_pod_and_rotates_no_credential(string name)
    {
        var release = new Release(name);
        var recorded = release.ReadObjects();
        await using var platform = new ReleasePlatform(age: TimeSpan.FromMinutes(10));
        platform.Restore(recorded);
        await platform.RestoreSchemasAsync();
        platform.Git.Commit("Add the platform", release.ReadManifests());

        await platform.StartAsync(release.HasInstallation);
        await platform.WaitUntilReadyAsync(release);

        // The first scan of an external server starts once it is ready, so its new baseline may already exist.
        var objects = platform.Objects.Where(live => !IsBaseline(live) || recorded.Any(old => old.Key == live.Key));
        Assert.Equal(Contents(recorded), Contents(objects));
        await platform.WaitAsync(() => Task.FromResult(string.Join('\n', FindLeasesNotRenewed(recorded, platform))));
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
        live.Key.Type == ResourceType.ConfigMaps && live.Key.Name.EndsWith("-baseline", StringComparison.Ordinal);

    private static bool IsSlaHistory(KubeObject live) => live.Label(SlaHistoryConfigMap.Label) is not null;

    private static bool ChangesWhileRunning(KubeObject live) =>
        live.Key.Type == ResourceType.Leases
        || live.Key == ReleaseInstallation.EventCluster.RequestsKey
        || IsSlaHistory(live);

    /// <summary>The identity and contents of each object, without its status and metadata.</summary>
    private static string[] Contents(IEnumerable<KubeObject> objects) =>
        [
            .. objects
                .OrderBy(live => live.Key)
                .Select(live =>
                    ChangesWhileRunning(live)
                        ? $"{live.Key} {live.Uid}"
                        : $"{live.Key} {live.Uid} {live.IsTerminating} {Hash(live, "spec")} {Hash(live, "data")}"
                ),
        ];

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
