using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>What the trail is told of a verdict: who wrote what, and the rules that spoke. Never a value of the object.</summary>
internal static class JudgedEvent
{
    private const int MostGroups = 100;

    /// <summary>In characters. Whoever reaches the port can send anything, and an event that is too large would take those beside it along.</summary>
    private const int LongestName = 1024;

    /// <returns>Null for a dry run, which leaves no trace, and for what is no resource of ours.</returns>
    public static PlatformEvent.AdmissionJudged? Of(ReviewRequest request, Decision decision) =>
        !request.IsDryRun && request.User.Length <= LongestName && KeyOf(request) is { } key
            ? new PlatformEvent.AdmissionJudged(
                request.Uid,
                decision.IsAllowed,
                key,
                request.Operation.ToString().ToUpperInvariant(),
                request.User,
                [.. request.Groups.Where(group => group.Length <= LongestName).Take(MostGroups)],
                IsDryRun: false,
                [.. decision.Violations.Select(violation => violation.RuleId).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)])
            : null;

    private static ResourceKey? KeyOf(ReviewRequest request) =>
        KindOf(request)?.Type.Kind is { } kind && kind.Length + request.Namespace.Length + request.Name.Length + "//".Length <= LongestName
            ? ResourceKey.TryOf(kind, request.Namespace, request.Name)
            : null;

    private static ResourceKind? KindOf(ReviewRequest request) => request.SubResource switch
    {
        "" => request.KnownKind,
        "scale" => request.ScaledKind,
        _ => null,
    };
}
