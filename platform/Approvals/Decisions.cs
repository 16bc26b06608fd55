using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Approvals;

/// <summary>Finds who has set the annotation that approves or cancels something. Pure.</summary>
public static class Decisions
{
    /// <summary>
    /// Returns the annotation in which the webhook records the value of a decision, a colon and its user.
    /// </summary>
    public static string UserAnnotationOf(string annotation) =>
        annotation == MetadataKeys.Approve ? MetadataKeys.ApprovedBy : KafkaOperation.CanceledByAnnotation;

    /// <summary>Returns the user or, without the webhook, the field managers.</summary>
    /// <returns>Null if no client other than a worker has set the annotation.</returns>
    public static string? FindAuthor(KubeObject live, string annotation)
    {
        var prefix = $"{live.Annotation(annotation)}:";
        if (
            live.Annotation(UserAnnotationOf(annotation)) is { } user
            && user.StartsWith(prefix, StringComparison.Ordinal)
        )
            return $"user {user[prefix.Length..]}";

        var owners = FieldOwners.ManagersOf(live, $"metadata.annotations[{annotation}]");
        return owners.IsEmpty ? null : string.Join(", ", owners.Select(owner => $"field manager {owner}"));
    }
}
