namespace GitOpsKafka.Tests.Simulation.Generated.Model;

/// <summary>Identifies the writes that continue by design while a platform is at rest.</summary>
internal static class RoutineWrites
{
    /// <summary>The status of a backup shows each checkpoint, and the canary's results are saved periodically.</summary>
    public static bool IsRoutine(this PlatformWrite write) =>
        IsSlaHistory(write.Target)
        || (write.Verb == "status" && write.Target.StartsWith("kubernetes/KafkaBackup/", StringComparison.Ordinal));

    public static bool IsSlaHistory(string objectName) =>
        objectName.StartsWith("kubernetes/ConfigMap/", StringComparison.Ordinal)
        && objectName.EndsWith(".sla-history", StringComparison.Ordinal);
}
