namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Reads the record of a configuration change that the running brokers or a registry have not applied. All Kubernetes
/// objects are up to date at that point, so without the record the remaining difference would look like drift. Pure.
/// </summary>
public static class PendingSettings
{
    public const string Field = "configPending";

    /// <summary>The reason of the conditions while the change waits for a retry.</summary>
    public const string Reason = "ConfigurationPending";

    /// <summary>Returns whether the resource has the record.</summary>
    public static bool Exist(KubeObject? live) => live?.Status.Field(Field) is { ValueKind: JsonValueKind.True };
}
