using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>Reads and writes the scale subresource of an object, which is an <c>autoscaling/v1 Scale</c>.</summary>
internal static class ScaleSubresource
{
    public static JsonObject Of(JsonObject json, KindTraits traits) =>
        new()
        {
            ["apiVersion"] = "autoscaling/v1",
            ["kind"] = "Scale",
            ["metadata"] = Metadata(json.GetOrAddObject("metadata")),
            ["spec"] = new JsonObject { ["replicas"] = Parent(json, traits).Number(Leaf(traits)) },
            ["status"] = new JsonObject { ["replicas"] = json.GetOrAddObject("status").Number("replicas") },
        };

    public static void Set(JsonObject json, KindTraits traits, int replicas) =>
        Parent(json, traits)[Leaf(traits)] = replicas;

    private static JsonObject Metadata(JsonObject metadata) =>
        new()
        {
            ["name"] = metadata.Text("name"),
            ["namespace"] = metadata.Text("namespace"),
            ["uid"] = metadata.Text("uid"),
            ["resourceVersion"] = metadata.Text("resourceVersion"),
        };

    private static JsonObject Parent(JsonObject json, KindTraits traits) =>
        PathSegments(traits)[..^1].Aggregate(json, (parent, name) => parent.GetOrAddObject(name));

    private static string Leaf(KindTraits traits) => PathSegments(traits)[^1];

    private static string[] PathSegments(KindTraits traits) =>
        traits.ScalePath!.Split('.', StringSplitOptions.RemoveEmptyEntries);
}
