namespace GitOpsKafka.Core.Rules;

/// <summary>
/// The Kubernetes controller that empties a namespace that is being deleted. Its deletions are never denied: pods and
/// volumes are deleted at the same time, so there is nothing left to protect, and a denial would keep the namespace
/// forever.
/// </summary>
public static class NamespaceController
{
    /// <summary>
    /// The user names of the controller. All Kubernetes controllers share the second name if they do not have their own
    /// service accounts.
    /// </summary>
    public static ImmutableArray<string> Users { get; } =
    ["system:serviceaccount:kube-system:namespace-controller", "system:kube-controller-manager"];
}
