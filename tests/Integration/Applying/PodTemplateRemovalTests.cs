using GitOpsKafka.Worker.Runner.Applying;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>The API server decides which values of a pod template are atomic.</summary>
[Collection(BareApiServer.Collection)]
public sealed class PodTemplateRemovalTests(BareApiServer server)
{
    private const string StatefulSet = """
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "orders", "namespace": "default"},
         "spec": {"replicas": 0, "serviceName": "orders", "selector": {"matchLabels": {"app": "orders"}},
          "template": {"metadata": {"labels": {"app": "orders"}}, "spec": {
           "nodeSelector": {"pool": "kafka", "example.com/disk": "ssd"},
           "imagePullSecrets": [{"name": "mirror"}, {"name": "vendor"}],
           "tolerations": [{"key": "dedicated", "operator": "Exists", "effect": "NoSchedule"}],
           "affinity": {
            "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{
             "matchExpressions": [{"key": "pool", "operator": "Exists"}],
             "matchFields": [{"key": "metadata.name", "operator": "NotIn", "values": ["old"]}]}]}},
            "podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "podAffinityTerm": {
             "topologyKey": "zone", "labelSelector": {"matchLabels": {"app": "orders", "role": "broker"}}}}]}},
           "topologySpreadConstraints": [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": {"matchLabels": {"app": "orders", "role": "broker"}}}],
           "containers": [{"name": "kafka", "image": "kafka", "envFrom": [{"prefix": "A_", "secretRef": {"name": "a"}}],
            "env": [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
             {"name": "TOKEN", "valueFrom": {"secretKeyRef": {"name": "a", "key": "b", "optional": true}}}]}]}}}}
        """;

    private static readonly string[] Removals =
    [
        "nodeSelector pool",
        "nodeSelector example.com/disk",
        "nodeSelector",
        "imagePullSecrets 1",
        "imagePullSecrets",
        "tolerations 0 effect",
        "affinity nodeAffinity requiredDuringSchedulingIgnoredDuringExecution nodeSelectorTerms 0 matchFields",
        "affinity podAntiAffinity preferredDuringSchedulingIgnoredDuringExecution 0 podAffinityTerm labelSelector",
        "topologySpreadConstraints 0 labelSelector matchLabels role",
        "containers 0 envFrom 0 prefix",
        "containers 0 env 1 valueFrom secretKeyRef optional",
    ];

    [SkippableFact]
    public async Task Removed_part_of_an_atomic_value_is_one_difference_until_it_is_applied()
    {
        var (_, api) = await server.GetAsync();
        var full = KubeObject.Of(ResourceType.StatefulSets, JsonNode.Parse(StatefulSet)!);
        foreach (var removal in Removals)
        {
            var reduced = Without(full, removal.Split(' '));

            var before = await api.ApplyAsync(full, ObjectWriter.Options, default);
            var after = await api.ApplyAsync(reduced, ObjectWriter.Options, default);

            Assert.Empty(ObjectDiff.Between(full, before, MetadataKeys.FieldManager));
            var deltas = ObjectDiff.Between(reduced, before, MetadataKeys.FieldManager);
            Assert.False(deltas.IsEmpty, $"The removal of {removal} is not a difference.");
            Assert.Distinct(deltas.Select(delta => delta.Path));
            Assert.Empty(ObjectDiff.Between(reduced, after, MetadataKeys.FieldManager));
        }
    }

    private static KubeObject Without(KubeObject statefulSet, string[] path)
    {
        var json = statefulSet.ToNode();
        var node = path.Aggregate(json["spec"]!["template"]!["spec"]!, (parent, step) =>
            int.TryParse(step, out var index) ? parent[index]! : parent[step]!
        );
        if (node.Parent is JsonArray items)
            items.Remove(node);
        else
            node.Parent!.AsObject().Remove(path[^1]);
        return KubeObject.Of(statefulSet.Key.Type, json);
    }
}
