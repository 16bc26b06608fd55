using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>Checks what decision 0094 relies on, against a real API server and against the simulated one.</summary>
[Collection(BareApiServer.Collection)]
public sealed class MergePatchTests(BareApiServer server)
{
    private static readonly ApplyOptions Git = new(MetadataKeys.FieldManager);

    private static readonly (ResourceType Type, string Field, string Json)[] Examples =
    [
        (ResourceKinds.Get("KafkaTopic").Type, "spec", """{"clusterRef": {"name": "orders"}, "partitions": 3}"""),
        (ResourceType.ConfigMaps, "data", """{"key": "value"}"""),
    ];

    [SkippableFact]
    public async Task Real_server_patches_single_fields() => await CheckAsync((await server.GetAsync()).Api);

    [Fact]
    public Task Simulated_server_patches_single_fields() =>
        CheckAsync(new SimulatedKubernetes(TimeProvider.System, new Random(1)));

    private static async Task CheckAsync(IKubernetesApi api)
    {
        foreach (var (type, field, json) in Examples)
        {
            KubeObject Manifest(string name) =>
                KubeObject.Of(
                    type,
                    new JsonObject
                    {
                        ["apiVersion"] = type.ApiVersion,
                        ["kind"] = type.Kind,
                        ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "default" },
                        [field] = JsonNode.Parse(json),
                    }
                );

            await CheckIndependenceAsync(api, Manifest("patch-independent"));
            await CheckEarlierManagersAsync(api, Manifest("patch-earlier"));
            await CheckOwnerOfMapAsync(api, Manifest("patch-map"));
            await CheckConflictsAsync(api, Manifest("patch-conflicts"));
        }
    }

    private static async Task CheckIndependenceAsync(IKubernetesApi api, KubeObject manifest)
    {
        var live = await api.ApplyAsync(manifest, Git, default);
        Assert.Null((await PatchAsync(api, live, "absent", null)).At("metadata", "annotations"));
        await PatchAsync(api, live, "first", "1");
        await PatchAsync(api, live, "second", "2");
        await api.ApplyAsync(live.ToAnnotationPatch("request", "3"), ApplyOptions.CliPatch, default);
        await PatchAsync(api, live, "first", null);

        live = await api.ApplyAsync(manifest, Git, default);

        Assert.Equal(
            (null, "2", "3"),
            (live.Annotation("first"), live.Annotation("second"), live.Annotation("request"))
        );
        Assert.Empty(ObjectDiff.Between(manifest, live, Git.FieldManager));
        Assert.Empty(OwnersOf(live, "second"));
        Assert.Equal([MetadataKeys.CliManager], OwnersOf(live, "request"));
    }

    /// <summary>Release 0.2.0 applied each annotation with its own field manager.</summary>
    private static async Task CheckEarlierManagersAsync(IKubernetesApi api, KubeObject manifest)
    {
        var live = await api.ApplyAsync(manifest, Git, default);
        await api.ApplyAsync(live.ToAnnotationPatch("record", "1"), new("gitopskafka-scaling"), default);
        live = await api.ApplyAsync(live.ToAnnotationPatch("request", "2"), new("gitopskafka-cli-suspend"), default);
        Assert.Empty(OwnersOf(live, "record"));
        Assert.Equal(["gitopskafka-cli-suspend"], OwnersOf(live, "request"));

        await PatchAsync(api, live, "record", null);
        live = await api.ApplyAsync(live.ToAnnotationPatch("request", null), ApplyOptions.CliPatch, default);

        Assert.Null(live.At("metadata", "annotations"));
        Assert.DoesNotContain(live.At("metadata", "managedFields").Items(), entry =>
            entry.Text("manager") is "gitopskafka-scaling" or "gitopskafka-cli-suspend"
        );
    }

    /// <summary>The patch that created the map must not seem to share an annotation that was applied later.</summary>
    private static async Task CheckOwnerOfMapAsync(IKubernetesApi api, KubeObject manifest)
    {
        var annotated = manifest.ToNode();
        annotated["metadata"]!["annotations"] = new JsonObject { ["applied"] = "1" };
        var live = await api.ApplyAsync(manifest, Git, default);
        await PatchAsync(api, live, "record", "1");
        await api.ApplyAsync(KubeObject.Of(manifest.Key.Type, annotated), Git, default);

        live = await PatchAsync(api, live, "record", null);

        var removal = Assert.Single(ObjectDiff.Between(manifest, live, Git.FieldManager));
        Assert.Equal("metadata.annotations[applied]", removal.Path);
        Assert.Null((await api.ApplyAsync(manifest, Git, default)).Annotation("applied"));
    }

    private static async Task CheckConflictsAsync(IKubernetesApi api, KubeObject manifest)
    {
        var live = await api.ApplyAsync(manifest, Git, default);
        var patch = live.ToAnnotationPatch("record", "2");
        await PatchAsync(api, live, "record", "1");
        await AssertConflictAsync(Preconditions.Require(patch, live));

        await api.DeleteAsync(live.Key, live.Uid, default);
        await AssertConflictAsync(patch);

        await api.ApplyAsync(manifest, Git, default);
        await AssertConflictAsync(patch);

        async Task AssertConflictAsync(KubeObject outdated)
        {
            var failure = await Assert.ThrowsAsync<KubernetesApiException>(() =>
                api.ApplyAsync(outdated, ApplyOptions.WorkerPatch, default)
            );
            Assert.True(failure.IsConflict, failure.Message);
        }
    }

    private static Task<KubeObject> PatchAsync(IKubernetesApi api, KubeObject live, string name, string? value) =>
        api.ApplyAsync(live.ToAnnotationPatch(name, value), ApplyOptions.WorkerPatch, default);

    private static string[] OwnersOf(KubeObject live, string annotation) =>
        [.. FieldOwners.Of(live, [new($"metadata.annotations[{annotation}]", null, null)])];
}
