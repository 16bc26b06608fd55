using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Approvals;

/// <summary>Finds who has set the annotation that approves or cancels something. Pure.</summary>
public static class Decisions
{
    /// <summary>Returns the user or, without the webhook, the field managers.</summary>
    /// <returns>Null if no client other than a worker has set the annotation.</returns>
    public static string? FindAuthor(KubeObject live, string annotation)
    {
        var user =
            annotation == MetadataKeys.Approve ? FindApprover(live) : live.Json.Text(KafkaOperation.CanceledByField);
        if (user is not null)
            return $"user {user}";

        var owners = FieldOwners.ManagersOf(live, $"metadata.annotations[{annotation}]");
        return owners.IsEmpty ? null : string.Join(", ", owners.Select(owner => $"field manager {owner}"));
    }

    /// <summary>The record of the webhook counts only for the approval that it names.</summary>
    private static string? FindApprover(KubeObject live)
    {
        var prefix = $"{live.Annotation(MetadataKeys.Approve)}:";
        var recorded = live.Annotation(MetadataKeys.ApprovedBy);
        return recorded is not null && recorded.StartsWith(prefix, StringComparison.Ordinal)
            ? recorded[prefix.Length..]
            : null;
    }
}
