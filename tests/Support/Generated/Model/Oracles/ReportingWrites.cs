using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>The writes that only report something. No plan and no audit event lists them.</summary>
internal static partial class ReportingWrites
{
    public static bool Contain(PlatformWrite write) => write.Verb == "status" || IsReport(write.Target);

    /// <summary>Returns whether the object holds a report or the memory of a process, and no desired state.</summary>
    public static bool IsReport(string name) => Report().IsMatch(name);

    /// <summary>
    /// Matches Kubernetes events, Leases, the status of the reconciler's own source, the history of the canary, the
    /// baseline for undeclared changes, the ledger of a mirror, and the records of operations, which
    /// <see cref="RecordOracle"/> checks.
    /// </summary>
    [GeneratedRegex(
        @"^kubernetes/(Event/|Lease/|KafkaOperation/|ConfigMap/[^/]+/"
            + @"(gitopskafka-repository|.*\.(sla-history|external\w+-baseline|mirror-ledger))$)"
    )]
    private static partial Regex Report();
}
