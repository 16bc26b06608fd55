namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// The deletion of a resource that Git still declares. The reconciler detects it as drift, and only the webhook knows
/// the user. The property names are a stable interface. Immutable.
/// </summary>
/// <param name="Time">When the webhook allowed the deletion, or else when the reconciler detected it.</param>
/// <param name="User">The Kubernetes user; null if the audit log has no admission event.</param>
public sealed record OutsideDeletion(DateTimeOffset Time, string? User)
{
    /// <summary>The user with which Kubernetes empties a namespace that is being deleted.</summary>
    private const string NamespaceController = "system:serviceaccount:kube-system:namespace-controller";

    /// <summary>The webhook and the reconciler can run on machines whose clocks differ.</summary>
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromSeconds(5);

    /// <summary>Returns text such as <c>deleted by ada</c>.</summary>
    public string Describe() =>
        User switch
        {
            null => "deleted outside Git",
            NamespaceController => "deleted with its namespace",
            _ => $"deleted by {User}",
        };

    /// <summary>Returns whether the drift is that the resource itself was deleted or is being deleted.</summary>
    internal static bool IsReportedBy(PlatformEvent.DriftDetected drift) =>
        !drift.IsUndeclared
        && drift.Deltas.Any(delta =>
            delta?.Path == drift.Resource.ToString() || delta?.Path == "metadata.deletionTimestamp"
        );

    /// <summary>Returns the deletion that caused each change, by change id.</summary>
    /// <param name="events">The events of each resource must be in topic order.</param>
    internal static Dictionary<string, OutsideDeletion> ByChange(IReadOnlyCollection<EventEnvelope> events)
    {
        var evidence = events
            .Where(envelope =>
                envelope.Data
                    is PlatformEvent.AdmissionReviewed { IsAllowed: true, IsDryRun: false, Operation: "DELETE" }
                        or PlatformEvent.ChangeApplied
            )
            .ToLookup(envelope => envelope.Subject);
        var deletions = new Dictionary<string, OutsideDeletion>(StringComparer.Ordinal);
        foreach (var envelope in events)
        {
            if (envelope.Data is not PlatformEvent.DriftDetected drift || !IsReportedBy(drift))
                continue;
            // A review before the last applied change deleted an earlier resource of the same name.
            var last = evidence[envelope.Subject]
                .Where(other =>
                    other.Time <= envelope.Time + (other.Data is PlatformEvent.ChangeApplied ? default : MaxClockSkew)
                )
                .MaxBy(other => other.Time);
            deletions.TryAdd(
                drift.ChangeId,
                last?.Data is PlatformEvent.AdmissionReviewed review
                    ? new OutsideDeletion(last.Time, review.User)
                    : new OutsideDeletion(envelope.Time, null)
            );
        }

        return deletions;
    }
}
