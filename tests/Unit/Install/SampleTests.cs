using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Install;

/// <summary>
/// Checks <c>manifests/samples</c>, which users take as the starting point for any environment, including production.
/// </summary>
public sealed class SampleTests
{
    private static readonly string Folder = Path.Combine(Checkout.Root, "manifests", "samples");

    public static TheoryData<string> Names =>
        [.. Directory.GetFiles(Folder, "*.yaml").Select(file => Path.GetFileName(file))];

    [Theory]
    [MemberData(nameof(Names))]
    public void Sample_is_accepted_in_production_without_an_avoidable_warning(string name)
    {
        var file = ManifestParser.Parse(name, File.ReadAllBytes(Path.Combine(Folder, name)), ManifestLimits.Default);
        Resource[] resources = [.. file.Resources.Select(resource => WithProductionProfile(resource.Value))];
        var related = new RelatedResourceSet(resources, isComplete: true);

        Assert.Empty(file.Errors);
        Assert.NotEmpty(resources);
        // No manifest can encrypt the traffic to ZooKeeper.
        Assert.Equal(
            name == "zookeeper.yaml" ? ["KC-115"] : [],
            resources
                .SelectMany(resource => RuleSet.Validate(new RuleInput(null, resource, related)).Violations)
                .Select(violation => violation.RuleId)
                .ToArray()
        );
    }

    private static Resource WithProductionProfile(Resource resource) =>
        resource is KafkaCluster cluster
            ? cluster with
            {
                Spec = cluster.Spec with { Profile = ClusterProfile.Production },
            }
            : resource;
}
