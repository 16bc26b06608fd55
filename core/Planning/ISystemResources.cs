namespace GitOpsKafka.Core.Planning;

/// <summary>
/// The resources that GitOpsKafka itself depends on. They are never pruned, and only changes that keep them usable are
/// allowed. Implementations are pure and immutable.
/// </summary>
public interface ISystemResources
{
    /// <summary>Returns the desired state that applies if no source contains the resource.</summary>
    /// <returns>The same instance on each call; null if the resource is not a system resource.</returns>
    DesiredResource? FindDefault(ResourceKey key);

    /// <summary>Returns why GitOpsKafka could not use the resource; null if it could, or does not depend on it.</summary>
    BlockReason? Check(DesiredResource desired);
}
