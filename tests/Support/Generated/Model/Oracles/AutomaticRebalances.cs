using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>A commit can skew the load, and a cluster with the policy then rebalances in a change of its own.</summary>
internal static class AutomaticRebalances
{
    /// <summary>Returns whether the request is a rebalance that the manifest of its cluster allows.</summary>
    public static bool Contain(StepRecord step, PlatformEvent.ChangeRequested request) =>
        request is { Cause.Kind: "automatic", Deltas: [var delta] }
        && delta.Path == ClusterRequest.Rebalance.Path
        && $"{delta.After}" == $"{BalanceRequest.Rebalance}"
        && step.Active[request.Resource].Field("spec", "rebalance", "automatic") is var policy
        && policy.Exists()
        && policy.TextAt("mode") != "Recommend";

    /// <summary>Returns whether the write performs such a rebalance.</summary>
    /// <param name="owners">The resources that declare or own the written object.</param>
    public static bool Contain(StepRecord step, PlatformWrite write, HashSet<ResourceKey> owners) =>
        !ObjectName.Parse(write.Target).IsKubernetes
        && (
            WriteMatching.IsDescribedBy(write, "rebalance") || WriteMatching.IsDescribedBy(write, "balance the volumes")
        )
        && step.Events.OfType<PlatformEvent.ChangeRequested>()
            .Any(request => owners.Contains(request.Resource) && Contain(step, request));
}
