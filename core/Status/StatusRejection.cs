namespace GitOpsKafka.Core.Status;

/// <summary>Describes a status update that the API server rejected, for a Kubernetes event. Pure.</summary>
public static class StatusRejection
{
    public const string Reason = "StatusRejected";

    public static string Describe(string error) =>
        $"The status is outdated, because the API server rejected its update: {error}";
}
