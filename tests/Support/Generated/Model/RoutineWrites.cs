using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>Identifies the writes that continue by design while a platform is at rest.</summary>
internal static partial class RoutineWrites
{
    /// <summary>The status of a backup shows each checkpoint, and that of a mirror its last check.</summary>
    public static bool IsRoutine(this PlatformWrite write) =>
        IsMeasurementStore(write.Target) || (write.Verb == "status" && MeasuredKind().IsMatch(write.Target));

    /// <summary>Returns whether an object stores the results of a canary or the positions of a mirror.</summary>
    public static bool IsMeasurementStore(string objectName) => MeasurementStore().IsMatch(objectName);

    [GeneratedRegex("^kubernetes/Kafka(Backup|Mirror)/")]
    private static partial Regex MeasuredKind();

    [GeneratedRegex(@"^kubernetes/ConfigMap/.*\.(sla-history|mirror-ledger)$")]
    private static partial Regex MeasurementStore();
}
