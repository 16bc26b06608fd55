using GitOpsKafka.Cli.Import.Writing;

namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>Tests that a conversion keeps or reports everything that protected a resource.</summary>
public sealed class StrimziProtectionTests
{
    private const string SyncOptions = "argocd.argoproj.io/sync-options";

    [Theory]
    [InlineData("annotations", SyncOptions, "Prune=false", true)]
    [InlineData("annotations", SyncOptions, "ServerSideApply=true, Delete=confirm", true)]
    [InlineData("annotations", SyncOptions, "PruneLast=true", false)]
    [InlineData("annotations", "kustomize.toolkit.fluxcd.io/prune", "disabled", true)]
    [InlineData("labels", "kustomize.toolkit.fluxcd.io/prune", "Disabled", true)]
    [InlineData("labels", "kustomize.toolkit.fluxcd.io/prune", "enabled", false)]
    [InlineData("annotations", "helm.sh/resource-policy", "keep", true)]
    public void Topic_that_a_tool_must_not_prune_is_protected(string map, string key, string value, bool isProtected)
    {
        var objects = StrimziSamples.ReadObjects("kraft");
        var topics = objects.FindAll(json => (string?)json["kind"] == "KafkaTopic");
        topics.ForEach(topic => Set(topic, map, key, value));

        var result = StrimziSamples.Convert(objects, "external");

        var spec = result.Manifests.First(manifest => manifest.Kind == "KafkaTopic").Spec;
        Assert.Equal(isProtected, spec.ContainsKey("deletionProtection"));
        Assert.Equal(isProtected ? "Retain" : null, (string?)spec["deletionPolicy"]);
        Assert.Equal(isProtected, result.Notes.Exists(note => note.Contains(key, StringComparison.Ordinal)));
    }

    [Theory]
    [MemberData(nameof(StrimziSamples.WithTargets), MemberType = typeof(StrimziSamples))]
    public void Every_kind_keeps_its_protection_and_stays_valid(string sample, string target)
    {
        var plain = ManifestRenderer.Render(
            StrimziSamples.Convert(StrimziSamples.ReadObjects(sample), target).Manifests
        );
        var objects = StrimziSamples.ReadObjects(sample);
        objects.ForEach(json => Set(json, "annotations", SyncOptions, "Prune=false"));

        var files = ManifestRenderer.Render(StrimziSamples.Convert(objects, target).Manifests);

        Assert.Equal(plain.Select(file => file.Path), files.Select(file => file.Path));
        Assert.All(files.Where(file => !file.Manifest.Kind.StartsWith("External", StringComparison.Ordinal)), file =>
            Assert.Contains("deletionProtection: true", file.Text)
        );
    }

    [Fact]
    public void Protected_node_pool_protects_its_cluster()
    {
        var objects = StrimziSamples.ReadObjects("kraft");
        Set(objects.First(json => (string?)json["kind"] == "KafkaNodePool"), "annotations", SyncOptions, "Prune=false");

        var result = StrimziSamples.Convert(objects, "new");

        Assert.True(
            (bool?)result.Manifests.Single(manifest => manifest.Kind == "KafkaCluster").Spec["deletionProtection"]
        );
    }

    [Fact]
    public void Pause_and_finalizer_are_reported_with_their_replacement()
    {
        var objects = StrimziSamples.ReadObjects("kraft");
        var user = objects.First(json => (string?)json["kind"] == "KafkaUser");
        Set(user, "annotations", "strimzi.io/pause-reconciliation", "true");
        user["metadata"]!["finalizers"] = new JsonArray("strimzi.io/user-operator", "example.com/keep");

        var omissions = StrimziSamples.Convert(objects, "external").Omissions;

        Assert.Single(omissions, omission =>
            omission.Reason.EndsWith("gitopskafka.io/suspend", StringComparison.Ordinal)
        );
        Assert.Equal(
            "metadata.finalizers[1]",
            omissions.Single(omission => omission.Reason.EndsWith("deletionProtection", StringComparison.Ordinal)).Field
        );
    }

    private static void Set(JsonNode json, string map, string key, string value) =>
        (json["metadata"]![map] ??= new JsonObject())[key] = value;
}
