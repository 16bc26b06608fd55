namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Identifies the atomic fields that are compared exactly. They have no server defaults or already contain all of them,
/// so anything that only the live value has was added by another writer. In other atomic fields, an addition is
/// indistinguishable from a server default.
/// </summary>
internal static class ExactFields
{
    public static bool Contain(ResourceType type, ReadOnlySpan<byte> name) =>
        type == ResourceType.NetworkPolicies ? name.SequenceEqual("ingress"u8) || name.SequenceEqual("podSelector"u8)
        : type == ResourceType.PodDisruptionBudgets ? name.SequenceEqual("selector"u8)
        : type == ResourceType.TlsRoutes ? name.SequenceEqual("parentRefs"u8)
        : type.Group == ResourceKinds.Group && name.SequenceEqual("networkPolicyPeers"u8);
}
