using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Rendering.Karapace;

/// <summary>
/// Renders the schema registry and the REST proxy of each platform in the Golden folder and compares the objects with
/// the subfolder of the same name.
/// </summary>
public sealed class KarapaceGoldenTests
{
    public static TheoryData<string> Names => ["plain", "secured"];

    [Theory]
    [MemberData(nameof(Names))]
    public void Rendered_objects_match_the_golden_files(string name) =>
        GoldenFiles.AssertMatch(name, Render(name).Select(WithoutStartScript));

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_object_is_watched_and_does_not_belong_to_a_KafkaCluster(string name) =>
        Assert.All(Render(name), rendered =>
        {
            Assert.Contains(rendered.Key.Type, ClusterRenderer.Types);
            Assert.Contains('.', rendered.Label(MetadataKeys.Cluster)!);
            Assert.Equal("uid-1", rendered.At("metadata", "ownerReferences")!.Value[0].GetProperty("uid").GetString());
        });

    private static List<KubeObject> Render(string name)
    {
        var parsed = GoldenFiles.ReadManifests(name);
        var world = parsed.Resources.Aggregate(new World(), (world, resource) => world.HasUnmanaged(resource));
        return
        [
            .. parsed
                .Resources.Select(resource => KarapaceIdentity.Of(resource.Value, "uid-1"))
                .OfType<KarapaceIdentity>()
                .SelectMany(identity =>
                {
                    var related = KarapaceObjects.FindRelated(identity, world.Observed)!;
                    Assert.Null(KarapaceGuards.Check(identity, related));
                    return KarapaceRenderer.Render(identity, related, related.ListenerFor(identity)!);
                }),
        ];
    }

    /// <summary>Replaces the program that starts the server with a placeholder, because it is a constant.</summary>
    private static KubeObject WithoutStartScript(KubeObject rendered)
    {
        var json = rendered.ToNode();
        if (rendered.Key.Type == ResourceType.StatefulSets)
            json["spec"]!["template"]!["spec"]!["containers"]![0]!["command"]![2] = "…";
        return KubeObject.Of(rendered.Key.Type, json);
    }
}
