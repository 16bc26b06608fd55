namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Builds the objects that Kubernetes creates for a StatefulSet: ready pods and their PVCs.</summary>
internal static class ReadyNodes
{
    public static IEnumerable<KubeObject> Of(KubeObject statefulSet) =>
        Enumerable
            .Range(0, statefulSet.At("spec", "replicas")!.Value.GetInt32())
            .SelectMany(ordinal => PvcsOf(statefulSet, ordinal).Prepend(PodOf(statefulSet, ordinal)));

    private static KubeObject PodOf(KubeObject statefulSet, int ordinal)
    {
        var json = JsonNode.Parse(
            $$"""
            {"metadata":{"name":"{{statefulSet.Key.Name}}-{{ordinal}}","namespace":"{{statefulSet.Key.Namespace}}","uid":"pod-{{ordinal}}",
              "labels":{"controller-revision-hash":"one","gitopskafka.io/cluster":"{{statefulSet.Label(
                MetadataKeys.Cluster
            )}}","gitopskafka.io/role":"{{statefulSet.Label(
                MetadataKeys.Role
            )}}"},"ownerReferences":[{"uid":"{{statefulSet.Uid}}"}] },
             "spec":{"nodeName":"node-{{ordinal}}"},
             "status":{"hostIP":"10.0.0.1{{ordinal}}","conditions":[{"type":"Ready","status":"True"}] } }
            """
        )!;
        json["metadata"]!["annotations"] = statefulSet.ToNode()["spec"]!["template"]!["metadata"]![
            "annotations"
        ]!.DeepClone();
        json["spec"]!["containers"] = statefulSet.ToNode()["spec"]!["template"]!["spec"]!["containers"]!.DeepClone();
        return KubeObject.Of(ResourceType.Pods, json);
    }

    /// <summary>
    /// Returns the PVCs of one pod. They are bound, have the storage class <c>standard</c> and have the size that their
    /// template requests.
    /// </summary>
    private static IEnumerable<KubeObject> PvcsOf(KubeObject statefulSet, int ordinal)
    {
        if (statefulSet.At("spec", "volumeClaimTemplates") is not { } templates)
            yield break;
        foreach (var template in templates.EnumerateArray())
        {
            var spec = JsonObject.Create(template.GetProperty("spec"))!.DeepClone().AsObject();
            spec["storageClassName"] = "standard";
            var name = $"{template.GetProperty("metadata").GetProperty("name")}-{statefulSet.Key.Name}-{ordinal}";
            yield return KubeObject.Of(
                ResourceType.PersistentVolumeClaims,
                new JsonObject
                {
                    ["metadata"] = new JsonObject
                    {
                        ["name"] = name,
                        ["namespace"] = statefulSet.Key.Namespace,
                        ["uid"] = $"uid-of-{name}",
                        ["labels"] = statefulSet.ToNode()["spec"]!["selector"]!["matchLabels"]!.DeepClone(),
                    },
                    ["status"] = new JsonObject
                    {
                        ["phase"] = "Bound",
                        ["capacity"] = spec["resources"]!["requests"]!.DeepClone(),
                    },
                    ["spec"] = spec,
                }
            );
        }
    }
}
