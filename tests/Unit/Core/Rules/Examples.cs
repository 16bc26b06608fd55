using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.Core.Manifests;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

/// <summary>
/// Reads the manifests in <c>docs/examples</c>. There is one for each kind, and together they form one platform.
/// </summary>
internal static class Examples
{
    public static Resource Of(string kind) => ResourceJson.Read(ResourceKinds.Get(kind), Json(kind));

    public static JsonElement Json(string kind) =>
        YamlTextTests.Read(File.ReadAllText(Path.Combine(Checkout.Root, "docs", "examples", $"{kind}.yaml")));

    public static IRelatedResources All(bool isComplete) =>
        new RelatedResourceSet(ResourceKinds.All.Select(kind => Of(kind.Type.Kind)), isComplete);
}
