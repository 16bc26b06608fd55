using System.Net;

namespace GitOpsKafka.Core.Status;

/// <summary>
/// The condition that reports that the API server rejects the manifest of a source or an external server. Their other
/// conditions describe the live spec, which keeps working, and their dependents wait unless they are Ready. Pure.
/// </summary>
public static class ApplyRejection
{
    public const string ConditionType = "ApplyHealthy";

    public const string Reason = "ManifestRejected";

    /// <summary>Returns whether the status has the condition. Only the next change removes it.</summary>
    public static bool IsReported(KubeObject? live) => live?.IsCondition(ConditionType, "False") == true;

    /// <summary>Returns whether <c>Ready</c> reports the rejection, as it does for the kinds without the condition.</summary>
    public static bool IsReportedInReady(KubeObject? live) =>
        live?.FindCondition("Ready")?.Reason
            is "Invalid"
                or nameof(HttpStatusCode.UnprocessableEntity)
                or nameof(HttpStatusCode.Forbidden)
                or nameof(HttpStatusCode.BadRequest);

    /// <summary>
    /// Returns whether a status would report the resource as ready although its manifest is rejected. The previous spec
    /// keeps working, so only a change may end that report.
    /// </summary>
    public static bool WouldBeHiddenBy(ResourceStatus next, KubeObject live) =>
        IsReportedInReady(live) && next.Conditions.Any(condition => condition is { Type: "Ready", Status: "True" });

    /// <param name="error">The message of the API server.</param>
    public static Condition Of(KubeObject live, string error, DateTimeOffset now) =>
        new()
        {
            Type = ConditionType,
            Status = "False",
            Reason = Reason,
            Message = $"the API server rejects the manifest, so the previous spec is still active: {error}",
            ObservedGeneration = live.Generation,
            LastTransitionTime = live.ConditionSince(ConditionType)
                ?? DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds()),
        };
}
