namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Creates the audit event for an admission decision: the user, the resource and the violated rules. The event never
/// contains field values of the object.
/// </summary>
internal static class AdmissionAuditEvent
{
    private const int MaxGroups = 100;

    /// <summary>
    /// The limit in characters. An authenticator can report names of any length, and an oversized event would
    /// also fail the other events in its batch.
    /// </summary>
    private const int MaxNameLength = 1024;

    /// <returns>
    /// Null for a dry run, which must have no side effects, and for an object that is not a GitOpsKafka resource.
    /// </returns>
    public static PlatformEvent.AdmissionReviewed? Create(ReviewRequest request, AdmissionDecision decision) =>
        !request.IsDryRun && request.User.Length <= MaxNameLength && KeyOf(request) is { } key
            ? new PlatformEvent.AdmissionReviewed(
                request.Uid,
                decision.IsAllowed,
                key,
                request.Operation.ToString().ToUpperInvariant(),
                request.User,
                [.. request.Groups.Where(group => group.Length <= MaxNameLength).Take(MaxGroups)],
                IsDryRun: false,
                [
                    .. decision
                        .Violations.Select(violation => violation.RuleId)
                        .Distinct(StringComparer.Ordinal)
                        .Order(StringComparer.Ordinal),
                ]
            )
            : null;

    private static ResourceKey? KeyOf(ReviewRequest request) =>
        KindOf(request)?.Type.Kind is { } kind
        && kind.Length + request.Namespace.Length + request.Name.Length + "//".Length <= MaxNameLength
            ? ResourceKey.TryOf(kind, request.Namespace, request.Name)
            : null;

    private static ResourceKind? KindOf(ReviewRequest request) =>
        request.SubResource switch
        {
            "" => request.KnownKind,
            "scale" => request.ScaledKind,
            _ => null,
        };
}
