using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the ServiceAccount of the nodes. It has no permissions, and separates the nodes from other pods in the
/// namespace.
/// </summary>
internal static class ServiceAccountRenderer
{
    public static KubeObject Render(ClusterIdentity identity) =>
        Rendered.Object(
            ResourceType.ServiceAccounts,
            new V1ServiceAccount
            {
                Metadata = identity.Metadata(identity.Name, null),
                AutomountServiceAccountToken = false,
            }
        );
}
