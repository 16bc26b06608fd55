using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>The request of a one-time operation in a manifest. Immutable.</summary>
/// <param name="Parent">The resource of the server.</param>
/// <param name="Target">The name of the affected object in that server.</param>
public sealed record DeclaredRequest(ResourceKey Parent, string Target, string Id)
{
    /// <summary>The kinds whose manifests can have a request.</summary>
    public static IEnumerable<KindDefinition> Kinds =>
        ResourceKinds.All.Where(kind => kind.Operations.OfType<IDeclaredOperation>().Any());

    /// <returns>Null if the resource has no request.</returns>
    public static DeclaredRequest? In(DesiredResource desired) =>
        ResourceKinds
            .Get(desired.Key.Kind)
            .Operations.OfType<IDeclaredOperation>()
            .Select(type => type.RequestIn(desired.Value))
            .FirstOrDefault(request => request is not null);
}
