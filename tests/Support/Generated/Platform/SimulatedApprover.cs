using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// The administrator who approves the requests that the reconciler has not seen arrive. Any other wait for an approval
/// remains, so that the oracles report it.
/// </summary>
internal static class SimulatedApprover
{
    public static void Reconcile(SimulatedKubernetes api)
    {
        foreach (var record in api.Store.List(ResourceType.KafkaOperations, null).Items)
        {
            var attempt = record.At("status", "attempt")?.GetRawText();
            if (
                record.At("status")?.Text("approvalReason")?.EndsWith("a rebuild", StringComparison.Ordinal) == true
                && record.Annotation("gitopskafka.io/approve") != attempt
            )
                api.Verbs.Update(record.Key, new WriteRequest("kubectl-annotate", "", SimulatedUser.Person), json =>
                    json["metadata"]!["annotations"] = new JsonObject { ["gitopskafka.io/approve"] = attempt }
                );
        }
    }
}
