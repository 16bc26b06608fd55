using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Compares the planner's diff with that of the API server. The diff must be empty exactly when a dry run of
/// server-side apply changes nothing. The test changes and omits every rendered field, and also lets another field
/// manager change the object.
/// </summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class DryRunDiffTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private static readonly ApplyOptions WorkerApply = new(MetadataKeys.FieldManager);
    private static readonly ApplyOptions DryRun = new(MetadataKeys.FieldManager, DryRun: true);

    [SkippableFact]
    public Task Diff_is_empty_exactly_when_a_dry_run_changes_nothing() =>
        RunOnPlatformAsync(async () =>
        {
            var results = new ComparisonResults();
            foreach (var desired in await CreateObjectsAsync())
            {
                await CompareAsync(desired, desired, "as applied", results);
                foreach (var (description, changed) in Mutations(desired))
                    await CompareAsync(desired, changed, description, results);
                foreach (var (description, foreign) in ForeignChanges(desired))
                    await CompareAfterForeignChangeAsync(desired, foreign, description, results);
            }

            Output.WriteLine(
                $"{results.Same} without and {results.Different} with a difference, {results.Rejected} "
                    + "rejected by the server"
            );
            Assert.True(results.Mismatches.Count == 0, string.Join('\n', results.Mismatches));
            Assert.True(results.Different > 100 && results.Same > 10, "too few comparisons");
        });

    /// <summary>Creates a cluster, a topic, a user and all of their generated objects, as a worker does.</summary>
    private async Task<List<KubeObject>> CreateObjectsAsync()
    {
        var cluster = Resource(
            KafkaCluster.KindName,
            """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster","metadata":{"name":"mirror","namespace":"streaming","labels":{"team":"payments"},"annotations":{"example.com/owner":"ada"}},
             "spec":{"version":"4.2.1","controllers":{"replicas":1,"storage":{"volumes":[{"id":0,"size":"1Gi"}]}},
             "brokers":{"replicas":1,"storage":{"volumes":[{"id":0,"size":"10Gi"},{"id":1,"size":"10Gi","class":"fast","selector":{"matchLabels":{"disk":"kafka"}}}],"metadataVolume":1},"resources":{"requests":{"cpu":"500m","memory":"1Gi"},"limits":{"memory":"1Gi"}},"jvm":{"heap":"512Mi"}},
             "internalTls":false,"authorization":{"type":"none"},
             "listeners":[{"name":"plain","port":9092,"tls":false,"authentication":{"type":"none"}},{"name":"billing","port":9093,"tls":false,"authentication":{"type":"none"},"networkPolicyPeers":[
               {"namespaceSelector":{},"podSelector":{"matchLabels":{"app":"billing"},"matchExpressions":[{"key":"tier","operator":"In","values":["web","batch"]}]}},{"ipBlock":{"cidr":"10.0.0.0/8","except":["10.1.0.0/16"]}}]}],
             "config":{"num.io.threads":"8"},"rolling":{"deadlinePerNode":"5m"}}}
            """
        );
        var topic = Resource(
            KafkaTopic.KindName,
            """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaTopic","metadata":{"name":"mirror.v1","namespace":"streaming"},
             "spec":{"clusterRef":{"name":"mirror"},"partitions":3,"replicationFactor":1,"config":{"retention.ms":"86400000","cleanup.policy":"delete"}}}
            """
        );
        var user = Resource(
            KafkaUser.KindName,
            """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaUser","metadata":{"name":"mirror-reader","namespace":"streaming"},
             "spec":{"clusterRef":{"name":"mirror"},"authentication":{"type":"scram-sha-512"},
             "acls":[{"resource":{"type":"topic","name":"mirror.v1"},"operations":["Read"],"host":"10.0.0.7"}]}}
            """
        );
        await Platform.Api.ApplyAsync(user, WorkerApply, default);
        var live = await Platform.Api.ApplyAsync(cluster, WorkerApply, default);
        await Platform.Api.ApplyAsync(topic, WorkerApply, default);
        var rendered = ClusterRenderer.Render(ResourceJson.Read<KafkaCluster>(live.Json), live.Uid);
        foreach (var child in rendered)
            await Platform.Api.ApplyAsync(child, WorkerApply, default);
        return [cluster, topic, user, .. rendered];
    }

    /// <summary>
    /// Returns variants of the object: one for each changed leaf, one for each omitted field or list entry, and one
    /// with an added label and annotation.
    /// </summary>
    private static IEnumerable<(string Description, KubeObject Changed)> Mutations(KubeObject desired)
    {
        foreach (var path in Paths(desired.ToNode(), []))
        {
            if (WithChangedValue(desired, path, node => node switch
                    {
                        JsonValue value when value.GetValueKind() == JsonValueKind.Number => JsonValue.Create(
                            value.GetValue<int>() + 1
                        ),
                        JsonValue value when value.GetValueKind() is JsonValueKind.True or JsonValueKind.False =>
                            JsonValue.Create(!value.GetValue<bool>()),
                        JsonValue value => JsonValue.Create(DifferentValue(value.GetValue<string>())),
                        _ => node,
                    }) is { } other)
                yield return ($"{FormatPath(path)} changed", other);
            if (Without(desired, path) is { } reduced)
                yield return ($"{FormatPath(path)} left out", reduced);
        }

        var extended = desired.ToNode();
        var metadata = extended["metadata"]!.AsObject();
        (metadata["labels"] ??= new JsonObject())["team"] = "shipping";
        (metadata["annotations"] ??= new JsonObject())["example.com/owner"] = "grace";
        yield return ("an added label and annotation", KubeObject.Of(desired.Key.Type, extended));
    }

    /// <summary>
    /// Returns changes that another field manager may make to the live object with server-side apply.
    /// </summary>
    private static IEnumerable<(string Description, JsonObject ForeignChanges)> ForeignChanges(KubeObject desired)
    {
        var kind = desired.Key.Type.Kind;
        yield return (
            "another manager's label",
            PartialObject(desired, """{"metadata":{"labels":{"cost-center":"42"}}}""")
        );
        yield return (
            "another manager's annotation",
            PartialObject(desired, """{"metadata":{"annotations":{"example.com/reviewed":"yes"}}}""")
        );
        if (kind == "StatefulSet")
            yield return ("another manager's replicas", PartialObject(desired, """{"spec":{"replicas":2}}"""));
        if (kind == "Service")
            yield return (
                "another manager's session affinity",
                PartialObject(desired, """{"spec":{"sessionAffinity":"ClientIP"}}""")
            );
        if (kind == "Service")
            yield return (
                "another manager's selector",
                PartialObject(desired, """{"spec":{"selector":{"track":"canary"}}}""")
            );
        if (kind == "ConfigMap")
            yield return ("another manager's key", PartialObject(desired, """{"data":{"log4j2.yaml":"none"}}"""));
        if (kind == "KafkaTopic")
            yield return (
                "another manager's setting",
                PartialObject(desired, """{"spec":{"config":{"max.message.bytes":"2000000"}}}""")
            );
        if (kind == "KafkaUser")
            yield return (
                "another manager's pattern type",
                PartialObject(
                    desired,
                    """
                    {"spec":{"acls":[{"resource":{"type":"topic","name":"mirror.v1","patternType":"prefixed"},
                     "operations":["Read"],"host":"10.0.0.7"}]}}
                    """
                )
            );
        if (kind == "KafkaCluster")
            yield return (
                "another manager's setting",
                PartialObject(desired, """{"spec":{"config":{"num.network.threads":"4","num.io.threads":"16"}}}""")
            );
    }

    private async Task CompareAfterForeignChangeAsync(
        KubeObject desired,
        JsonObject foreign,
        string description,
        ComparisonResults results
    )
    {
        await Platform.Api.ApplyAsync(KubeObject.Of(desired.Key.Type, foreign), new ApplyOptions("auditor"), default);
        await CompareAsync(desired, desired, description, results);
        // Reapply the desired object first, because Kubernetes leaves a null when the last field of a map is released.
        await Platform.Api.ApplyAsync(desired, WorkerApply, default);
        await Platform.Api.ApplyAsync(
            KubeObject.Of(desired.Key.Type, PartialObject(desired, "{}")),
            new ApplyOptions("auditor"),
            default
        );
        await CompareAsync(desired, desired, $"after {description}", results);
    }

    private async Task CompareAsync(
        KubeObject original,
        KubeObject changed,
        string description,
        ComparisonResults results
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var live = await GetLiveAsync(original.Key);
            var difference =
                changed.Key.Type.Group == ResourceKinds.Group
                    ? ObjectDiff.OfManifest(changed, live, isApplied: changed == original)
                    : ObjectDiff.Between(changed, live, MetadataKeys.FieldManager);
            if (await DryRunAsync(changed, results) is not { } dryRunResult)
                return;
            // If a controller wrote the object between the read and the dry run, the two results are not comparable.
            if ((await GetLiveAsync(original.Key)).ResourceVersion != live.ResourceVersion && attempt < 20)
                continue;
            var isSame = JsonNode.DeepEquals(WithoutVolatileFields(live), WithoutVolatileFields(dryRunResult));
            results.Add(
                isSame,
                difference.IsEmpty == isSame || IsKnownException(description, isSame, difference)
                    ? null
                    : $"{original.Key}, {description}: the server "
                        + $"{(isSame ? "changes nothing" : "changes " + string.Join(", ", DescribeChanges(WithoutVolatileFields(live), WithoutVolatileFields(dryRunResult), "").Take(3)))}, "
                        + "the planner reports "
                        + $"{(difference.IsEmpty ? "nothing" : string.Join("; ", difference.Take(3)))}"
            );
            return;
        }
    }

    /// <summary>Returns whether this is one of the cases in which the planner and the server may disagree.</summary>
    /// <remarks>
    /// <list type="bullet">
    /// <item>An omitted field defaults to its previous value. The planner requests one unnecessary change.</item>
    /// <item>
    /// A field is omitted in an entry of a list without keys. The server fills in defaults in such entries, so a
    /// missing field proves nothing.
    /// </item>
    /// <item>The server keeps its own API version and kind in a volume claim template.</item>
    /// <item>A NetworkPolicy port omits a field that has a default. The rendered policies never do.</item>
    /// </list>
    /// </remarks>
    private static bool IsKnownException(string description, bool isSame, ImmutableArray<FieldDelta> difference) =>
        isSame
            ? difference.All(delta =>
                delta.After is not { } after || (after.ValueKind == JsonValueKind.Array && after.GetArrayLength() == 0)
            )
                || (
                    description.Contains("spec.ingress.", StringComparison.Ordinal)
                    && description.EndsWith(".protocol left out", StringComparison.Ordinal)
                )
                || (
                    description.Contains("volumeClaimTemplates", StringComparison.Ordinal)
                    && (
                        description.EndsWith("apiVersion changed", StringComparison.Ordinal)
                        || description.EndsWith("kind changed", StringComparison.Ordinal)
                    )
                )
            : description.Contains(".preferredDuringSchedulingIgnoredDuringExecution.0.", StringComparison.Ordinal)
                && description.EndsWith(" left out", StringComparison.Ordinal);

    private async Task<KubeObject?> DryRunAsync(KubeObject desired, ComparisonResults results)
    {
        try
        {
            return await Platform.Api.ApplyAsync(desired, DryRun, default);
        }
        catch (KubernetesApiException)
        {
            results.Rejected++;
            return null;
        }
    }

    private static JsonObject WithoutVolatileFields(KubeObject live)
    {
        var json = live.ToNode();
        json.Remove("status");
        foreach (var name in new[] { "managedFields", "resourceVersion", "generation" })
            json["metadata"]!.AsObject().Remove(name);
        return json;
    }

    private static IEnumerable<string> DescribeChanges(JsonNode? one, JsonNode? other, string path) =>
        (one, other) switch
        {
            (JsonObject left, JsonObject right) => left.Select(field => field.Key)
                .Union(right.Select(field => field.Key))
                .SelectMany(name => DescribeChanges(left[name], right[name], $"{path}.{name}")),
            (JsonArray left, JsonArray right) when left.Count == right.Count => Enumerable
                .Range(0, left.Count)
                .SelectMany(index => DescribeChanges(left[index], right[index], $"{path}[{index}]")),
            _ => JsonNode.DeepEquals(one, other) ? [] : [$"{path}: {one?.ToJsonString()} → {other?.ToJsonString()}"],
        };

    private static KubeObject Resource(string kind, string json) =>
        KubeObject.Of(ResourceKinds.Get(kind).Type, JsonNode.Parse(json)!);

    private static JsonObject PartialObject(KubeObject desired, string json)
    {
        var partialObject = JsonNode.Parse(json)!.AsObject();
        (partialObject["apiVersion"], partialObject["kind"]) = (desired.Key.Type.ApiVersion, desired.Key.Type.Kind);
        var metadata = (partialObject["metadata"] ??= new JsonObject()).AsObject();
        (metadata["name"], metadata["namespace"]) = (desired.Key.Name, desired.Key.Namespace);
        return partialObject;
    }

    /// <summary>
    /// Returns the paths in the spec, data, labels, annotations and owner references, but not those that identify the
    /// object.
    /// </summary>
    private static IEnumerable<object[]> Paths(JsonNode? node, object[] path)
    {
        if (
            path
            is ["apiVersion" or "kind" or "status", ..]
                or ["metadata", not ("labels" or "annotations" or "ownerReferences"), ..]
        )
            yield break;
        if (path.Length > 1)
            yield return path;
        var children = node switch
        {
            JsonObject map => map.Select(field => (Step: (object)field.Key, field.Value)),
            JsonArray list => list.Select((item, index) => (Step: (object)index, Value: item)),
            _ => [],
        };
        foreach (var child in children.SelectMany(child => Paths(child.Value, [.. path, child.Step])))
            yield return child;
    }

    private static KubeObject? WithChangedValue(KubeObject desired, object[] path, Func<JsonNode, JsonNode> change)
    {
        var json = desired.ToNode();
        var parent = Find(json, path[..^1])!;
        var before = path[^1] is string name ? parent[name] : parent[(int)path[^1]];
        if (before is null or JsonObject or JsonArray)
            return null;
        var after = change(before.DeepClone());
        if (path[^1] is string field)
            parent[field] = after;
        else
            parent[(int)path[^1]] = after;
        return KubeObject.Of(desired.Key.Type, json);
    }

    private static KubeObject? Without(KubeObject desired, object[] path)
    {
        var json = desired.ToNode();
        var parent = Find(json, path[..^1])!;
        if (path[^1] is string name)
            parent.AsObject().Remove(name);
        else
            parent.AsArray().RemoveAt((int)path[^1]);
        return KubeObject.Of(desired.Key.Type, json);
    }

    private static JsonNode? Find(JsonNode? node, object[] path) =>
        path.Aggregate(node, (found, step) => step is string name ? found![name] : found![(int)step]);

    /// <summary>Returns a different value in the same format, so that the server accepts it where possible.</summary>
    private static string DifferentValue(string text) =>
        text.EndsWith("Gi", StringComparison.Ordinal) && int.TryParse(text[..^2], out var size) ? $"{size + 1}Gi"
        : text is "TCP" ? "UDP"
        : text is "4.2.1" ? "4.3.1"
        : int.TryParse(text, out var number) ? $"{number + 1}"
        : text + "x";

    private static string FormatPath(object[] path) => string.Join('.', path);

    private sealed class ComparisonResults
    {
        public int Same { get; private set; }

        public int Different { get; private set; }

        public int Rejected { get; set; }

        public List<string> Mismatches { get; } = [];

        public void Add(bool isSame, string? mismatch)
        {
            _ = isSame ? Same++ : Different++;
            if (mismatch is not null)
                Mismatches.Add(mismatch);
        }
    }
}
