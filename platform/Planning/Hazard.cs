using System.Diagnostics;

namespace GitOpsKafka.Platform.Planning;

/// <summary>One risk of a change, with its cause. Immutable.</summary>
/// <param name="Cause">
/// A phrase that follows "from", such as <c>retention.ms 7d → 1h</c>. Null if the effect itself is the cause.
/// </param>
public sealed record Hazard(RiskClass Risk, string? Cause = null)
{
    /// <summary>Returns the name of a risk in text, such as <c>data loss</c>.</summary>
    public static string NameOf(RiskClass risk) =>
        risk switch
        {
            RiskClass.Safe => "safe",
            RiskClass.Restart => "nodes restart",
            RiskClass.Availability => "reduced availability",
            RiskClass.AccessLoss => "access loss",
            RiskClass.OpenAccess => "open access",
            RiskClass.SkippedRecords => "skipped records",
            RiskClass.DataLoss => "data loss",
            _ => throw new UnreachableException(),
        };

    /// <summary>Returns one hazard for each risk, with all of its causes, in increasing order of severity.</summary>
    public static IEnumerable<Hazard> Combine(IEnumerable<Hazard> hazards) =>
        from hazard in hazards
        group hazard.Cause by hazard.Risk into causes
        orderby causes.Key
        let text = string.Join(", ", causes.OfType<string>().Distinct(StringComparer.Ordinal))
        select new Hazard(causes.Key, text.Length == 0 ? null : text);

    public override string ToString() => Cause is null ? NameOf(Risk) : $"{NameOf(Risk)} from {Cause}";
}
