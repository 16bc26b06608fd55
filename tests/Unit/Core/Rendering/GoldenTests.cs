using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>
/// Renders each manifest in the Golden folder and compares the objects with the subfolder of the same name.
/// </summary>
public sealed class GoldenTests
{
    public static TheoryData<string> Names =>
        [
            .. Directory
                .GetFiles(GoldenFiles.Folder(), "*.yaml")
                .Select(file => Path.GetFileNameWithoutExtension(file)!)
                .Order(StringComparer.Ordinal),
        ];

    [Theory]
    [MemberData(nameof(Names))]
    public void Rendered_objects_match_the_golden_files(string name) => GoldenFiles.AssertMatch(name, Render(name));

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_object_is_watched_and_owned_by_the_cluster(string name)
    {
        foreach (var rendered in Render(name))
        {
            Assert.Contains(rendered.Key.Type, ClusterRenderer.Types);
            Assert.Equal("uid-1", rendered.At("metadata", "ownerReferences")!.Value[0].GetProperty("uid").GetString());
            Assert.Equal("orders", rendered.Label(MetadataKeys.Cluster));
        }
    }

    private static ImmutableArray<KubeObject> Render(string name)
    {
        var parsed = GoldenFiles.ReadManifests(name);
        return ClusterRenderer.Render((KafkaCluster)Assert.Single(parsed.Resources).Value, "uid-1");
    }
}
