using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>The baselines in Data/baselines.yaml.</summary>
internal static class Baselines
{
    /// <summary>The baselines in the order in which the generator tries them.</summary>
    public static ImmutableArray<Baseline> All { get; } = Read(YamlFiles.ReadData("baselines.yaml"));

    public static Baseline Get(string name) => All.Single(baseline => baseline.Name == name);

    private static ImmutableArray<Baseline> Read(JsonNode data)
    {
        var manifests = data["resources"]!.AsObject().ToDictionary(entry => entry.Key, entry => Expand(entry.Value!));
        return [.. data["baselines"]!.AsObject().Select(entry => Assemble(entry.Key, entry.Value!, manifests))];
    }

    private static Baseline Assemble(string name, JsonNode data, Dictionary<string, JsonObject> manifests)
    {
        var subjects = data["subjects"].Strings().Select(id => manifests[id]).ToList();
        var set = subjects
            .Concat(data["others"].Strings().Select(id => manifests[id]))
            .Aggregate(ManifestSet.Empty, (others, manifest) => others.With(manifest));
        foreach (var (path, content) in data["files"]?.AsObject() ?? [])
            set = set.WithFile(path, (string)content!);
        return new Baseline(name, set, [.. subjects.Select(ManifestSet.KeyOf)]);
    }

    private static JsonObject Expand(JsonNode resource)
    {
        var key = ((string)resource["key"]!).Split('/');
        var spec = resource["spec"]!.DeepClone();
        // The generated histories delete topics and shorten retentions, which the tests of approvals cover.
        if (key[0] is "KafkaCluster" or "ExternalKafkaCluster")
            spec["allowDataLoss"] ??= true;
        var metadata = new JsonObject { ["name"] = key[2], ["namespace"] = key[1] };
        if (key[0] == "ExternalKafkaCluster")
            metadata["annotations"] = new JsonObject { ["gitopskafka.io/approve"] = ThrowawayApprovals.Value };
        return new JsonObject
        {
            ["apiVersion"] = "gitopskafka.io/v1alpha1",
            ["kind"] = key[0],
            ["metadata"] = metadata,
            ["spec"] = key[0] == "KafkaCluster" ? OpenCluster.Complete(spec) : spec,
        };
    }
}
