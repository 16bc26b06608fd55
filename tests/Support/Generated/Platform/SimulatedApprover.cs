using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// The administrator who approves the requests that the reconciler has not seen arrive. Any other wait for an approval
/// remains, so that the oracles report it.
/// </summary>
internal static class SimulatedApprover
{
    /// <summary>The field of a manifest's metadata that approves <c>allowDataLoss</c>.</summary>
    public const string OfDataLoss = $"annotations: {{gitopskafka.io/approve: {ThrowawayApprovals.Value}}}";

    /// <summary>Approves the change of a resource that waits, as <c>operations approve</c> does.</summary>
    public static Task ApproveAsync(SimulatedKubernetes api, ResourceKey key)
    {
        var live = api.Store.Find(ResourceKinds.ObjectOf(key))!.Object;
        var needed = NeededApproval.Of(live) ?? throw new InvalidOperationException($"{key} waits for no approval");
        return AnnotateAsync(api, live.Key, $"{needed.Result} until 2099-01-01");
    }

    public static Task AnnotateAsync(SimulatedKubernetes api, ObjectKey key, string approval)
    {
        var annotations = new JsonObject { [MetadataKeys.Approve] = approval };
        var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
        return api.PatchAsync(key, patch, "kubectl", default);
    }

    /// <summary>Returns an approval of a record's request, with another value for each attempt.</summary>
    public static string ApprovalOf(KubeObject live) =>
        KafkaOperation.Read(live) is { } record
            ? $"{record.ApprovalResult} until {2098 + record.Status.Attempt}-01-01"
            : "";

    public static void Reconcile(SimulatedKubernetes api)
    {
        foreach (var record in api.Store.List(ResourceType.KafkaOperations, null).Items)
        {
            var approval = ApprovalOf(record);
            if (
                record.At("status")?.Text("phase") == "Waiting"
                && record.At("status")?.Text("approvalReason")?.EndsWith("a rebuild", StringComparison.Ordinal) == true
                && record.Annotation("gitopskafka.io/approve") != approval
            )
                api.Verbs.Update(record.Key, new WriteRequest("kubectl-annotate", "", SimulatedUser.Person), json =>
                    json["metadata"]!["annotations"] = new JsonObject { ["gitopskafka.io/approve"] = approval }
                );
        }
    }
}
