namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>The status of an external registry or Connect cluster. Immutable.</summary>
public record ExternalServiceStatus : ResourceStatus
{
    /// <summary>Returns the status after a check of the connection.</summary>
    public static T Of<T>(KubeObject live, Health health, DateTimeOffset now)
        where T : ExternalServiceStatus, new()
    {
        var previous = live.Status.Json?.Deserialize<T>(ResourceJson.Options) ?? new T();
        return Status.Conditions.NextStatus(previous, live, health, now);
    }
}
