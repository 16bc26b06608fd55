using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Tests.Integration.Applying;
using GitOpsKafka.Worker.Runner.Applying;
using GitOpsKafka.Worker.Runner.Reporting;

namespace GitOpsKafka.Tests.Integration.Schemas;

/// <summary>
/// Removes and empties each optional object and list in the example of every kind. The result must equal a resource
/// that was created without it.
/// </summary>
[Collection(BareApiServer.Collection)]
public sealed class FieldRemovalTests(BareApiServer server, ITestOutputHelper output)
{
    private const string Owned = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: ExternalKafkaCluster
        metadata: {name: shared, namespace: default}
        spec:
          connection: {bootstrapServers: "kafka.example.com:9093", tls: {caSecretRef: {name: ca, key: ca.crt}}}
          ownership: {topicPrefixes: [billing.]}
          monitoring: {canary: {}}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: ExternalSchemaRegistry
        metadata: {name: shared, namespace: default}
        spec: {connection: {url: "https://registry.example.com", tls: {}}}
        """;

    [SkippableFact]
    public async Task Optional_objects_can_be_removed_and_emptied_in_every_kind()
    {
        var (_, api) = await server.GetAsync();
        var examples = Directory
            .GetFiles(Path.Combine(Checkout.Root, "docs", "examples"))
            .Select(File.ReadAllText)
            .Append(Owned)
            .SelectMany(Parse)
            .ToList();

        var cases = examples.SelectMany((example, index) => Reductions(Renamed(example, $"full-{index}"))).ToList();
        await Task.WhenAll(
            cases
                .GroupBy(reduction => reduction.Full.Key)
                .Select(group => Assert.AllAsync(group, reduction => AssertAppliesAsync(api, reduction)))
        );

        output.WriteLine($"{cases.Count} reductions");
        Assert.Equal(ResourceKinds.All.Length, examples.DistinctBy(example => example.Key.Type).Count());
        await AssertOwnershipIsKeptAsync(api, Parse(Owned).First());
        await AssertForeignListenerIsKeptAsync(api, examples.First(item => item.Key.Type.Kind == "KafkaCluster"));
        foreach (var example in examples.Where(example => ReportsRejections(example.Key.Type.Kind)))
            await AssertRejectionIsMergedAsync(api, Renamed(example, "rejected"));
    }

    [SkippableFact]
    public async Task Adopted_object_is_removed_although_kubectl_shares_it()
    {
        var (_, api) = await server.GetAsync();
        var full = Renamed(Parse(Owned).First(), "adopted");
        await api.ApplyAsync(full, new ApplyOptions("kubectl"), default);
        var adopted = await WriteAsync(api, full);
        var reduced = Edit(full, json => json["spec"]!.AsObject().Remove("ownership"));

        var effect = new Effect.ApplyObject(reduced, Exists: true, []) { Live = adopted };
        var live = await new ObjectWriter(api).ApplyAsync(effect, default);

        Assert.Null(live.At("spec", "ownership"));
        Assert.NotNull(live.At("spec", "connection", "tls"));
    }

    private static bool ReportsRejections(string kind) =>
        kind == "GitSource" || kind.StartsWith("External", StringComparison.Ordinal);

    private static async Task AssertRejectionIsMergedAsync(KubernetesHttpApi api, KubeObject resource)
    {
        var writer = new StatusWriter(api, TimeProvider.System);
        var live = await WriteAsync(api, resource);
        var ready = new { Conditions = Conditions.Next([], new Health.Ready("Connected", "connected"), 1, writer.Now) };

        await writer.WriteRejectionAsync(live, ApplyRejection.Of(live, "denied", writer.Now), default);
        await writer.WriteAsync(live, ready, default);
        var rejected = await api.GetAsync(live.Key, default);
        await writer.WriteRejectionAsync(live, rejection: null, default);
        var accepted = await api.GetAsync(live.Key, default);

        Assert.Equal((true, false), (ApplyRejection.IsReported(rejected), ApplyRejection.IsReported(accepted)));
        Assert.True(accepted!.IsConditionTrue("Ready"));
    }

    private static async Task AssertAppliesAsync(KubernetesHttpApi api, Reduction reduction)
    {
        var dryRun = ObjectWriter.Options with { DryRun = true };
        var expected = await api.ApplyAsync(Renamed(reduction.Reduced, "new"), dryRun, default);
        await WriteAsync(api, reduction.Full);

        var actual = await WriteAsync(api, reduction.Reduced);

        Assert.Equal($"{expected.At("spec")}", $"{actual.At("spec")}");
    }

    /// <summary>A field that is added together with a removal can be removed later, and foreign fields stay.</summary>
    private static async Task AssertOwnershipIsKeptAsync(KubernetesHttpApi api, KubeObject owned)
    {
        await WriteAsync(api, owned);
        var foreign = Edit(owned, json => json["spec"] = JsonNode.Parse("""{"ownership":{"userPrefixes":["a"]}}"""));
        await api.ApplyAsync(foreign, new ApplyOptions("auditor"), default);
        var reverted = Edit(owned, json =>
            json["spec"] = JsonNode.Parse("""{"connection":{"bootstrapServers":"kafka.example.com:9092"}}""")
        );

        await WriteAsync(api, Edit(reverted, json => json["spec"]!["principal"] = "User:gitops"));
        var live = await api.ApplyAsync(reverted, ObjectWriter.Options, default);

        Assert.Null(live.At("spec", "principal"));
        Assert.Null(live.At("spec", "connection", "tls"));
        Assert.Equal("""{"userPrefixes":["a"]}""", $"{live.At("spec", "ownership")}");
    }

    private static async Task AssertForeignListenerIsKeptAsync(KubernetesHttpApi api, KubeObject example)
    {
        var cluster = Renamed(example, "foreign-listener");
        await WriteAsync(api, cluster);
        var foreign = Edit(cluster, json =>
            json["spec"] = JsonNode.Parse("""{"listeners":[{"name":"debug","port":9094,"tls":false}]}""")
        );
        await api.ApplyAsync(foreign, new ApplyOptions("on-call"), default);

        var live = await WriteAsync(api, Edit(cluster, json => json["spec"]!["config"] = new JsonObject()));

        Assert.Equal("{}", $"{live.At("spec", "config")}");
        var listeners = live.At("spec", "listeners")!.Value.EnumerateArray();
        Assert.Equal(["debug", "tls"], listeners.Select(listener => $"{listener.GetProperty("name")}").Order());
    }

    /// <summary>Writes a resource as a worker does, with the version that it has read as the precondition.</summary>
    private static async Task<KubeObject> WriteAsync(KubernetesHttpApi api, KubeObject desired)
    {
        var live = await api.GetAsync(desired.Key, default);
        var effect = new Effect.ApplyObject(Preconditions.Require(desired, live), live is not null, []) { Live = live };
        return await new ObjectWriter(api).ApplyAsync(effect, default);
    }

    /// <summary>Returns the variants that the schema of the kind accepts.</summary>
    private static IEnumerable<Reduction> Reductions(KubeObject full)
    {
        var schema = KindSchema.Of(ResourceKinds.Get(full.Key.Type.Kind)).Manifest;
        return from index in Enumerable.Range(0, Nested(full.ToNode()["spec"]).Count())
            from isRemoved in (bool[])[true, false]
            let reduced = Edit(full, json => Reduce(Nested(json["spec"]).ElementAt(index), isRemoved))
            where !SchemaCheck.Check(schema, reduced.Json).Any()
            let path = Nested(full.ToNode()["spec"]).ElementAt(index).GetPath()
            select new Reduction($"{(isRemoved ? "without" : "with an empty")} {path}", full, reduced);
    }

    private static void Reduce(JsonNode node, bool isRemoved)
    {
        if (isRemoved)
            node.Parent!.AsObject().Remove(node.GetPropertyName());
        else
            node.ReplaceWith<JsonNode>(node is JsonArray ? new JsonArray() : new JsonObject());
    }

    /// <summary>Returns the fields below a node whose value is an object or a list.</summary>
    private static IEnumerable<JsonNode> Nested(JsonNode? node) =>
        node switch
        {
            JsonArray items => items.Take(1).SelectMany(Nested),
            JsonObject fields => fields
                .Select(field => field.Value)
                .Where(value => value is JsonObject or JsonArray)
                .SelectMany(value => Nested(value).Prepend(value!)),
            _ => [],
        };

    private static IEnumerable<KubeObject> Parse(string yaml) =>
        ManifestParser
            .Parse("example.yaml", System.Text.Encoding.UTF8.GetBytes(yaml), ManifestLimits.Default)
            .Resources.Select(resource => resource.Manifest);

    private static KubeObject Renamed(KubeObject resource, string name) =>
        Edit(resource, json => json["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "default" });

    private static KubeObject Edit(KubeObject resource, Action<JsonObject> edit)
    {
        var json = resource.ToNode();
        edit(json);
        return KubeObject.Of(resource.Key.Type, json);
    }

    private sealed record Reduction(string Description, KubeObject Full, KubeObject Reduced)
    {
        public override string ToString() => $"{Full.Key} {Description}";
    }
}
