using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>An <see cref="OperationType"/> whose request the reconciler must see arrive in a manifest.</summary>
public interface IDeclaredOperation
{
    /// <summary>Returns the request that a manifest can keep, and that must not run again; null if it has none.</summary>
    DeclaredRequest? RequestIn(Resource resource);
}
