using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>
/// A kind whose manifest can keep a request that must not run again. A remembered operation of any other kind always
/// needs an approval.
/// </summary>
public interface IOneTimeRequestKind
{
    /// <returns>The values of the <see cref="OperationRequest"/>; null if the resource has no request.</returns>
    (ResourceKey Parent, string Target, string Request)? RequestIn(Resource resource);
}
