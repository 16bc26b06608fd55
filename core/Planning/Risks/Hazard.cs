using System.Diagnostics;

namespace GitOpsKafka.Core.Planning.Risks;

/// <summary>One risk of a change, with its cause. Immutable.</summary>
/// <param name="Cause">
/// A phrase that follows "from", such as <c>retention.ms 7d → 1h</c>. Null if the effect itself is the cause.
/// </param>
public sealed record Hazard(RiskClass Risk, string? Cause = null)
{
    /// <summary>What an approval must name; null if the hazard needs none.</summary>
    public string? Result { get; init; }

    /// <summary>Returns a loss of data that needs an approval.</summary>
    public static Hazard Loss(string cause, string result) => new(RiskClass.DataLoss, cause) { Result = result };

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
            RiskClass.Durability => "weaker durability",
            RiskClass.DataLoss => "data loss",
            _ => throw new UnreachableException(),
        };

    /// <summary>Returns one hazard for each risk, with all of its causes, in increasing order of severity.</summary>
    public static IEnumerable<Hazard> Combine(IEnumerable<Hazard> hazards) =>
        from hazard in hazards
        group hazard by hazard.Risk into same
        orderby same.Key
        select new Hazard(same.Key, Join(", ", same.Select(hazard => hazard.Cause)))
        {
            Result = Join(" ", same.SelectMany(hazard => hazard.Result?.Split(' ') ?? [])),
        };

    public override string ToString() => Cause is null ? NameOf(Risk) : $"{NameOf(Risk)} from {Cause}";

    private static string? Join(string separator, IEnumerable<string?> parts) =>
        string.Join(separator, parts.OfType<string>().Distinct(StringComparer.Ordinal)) is { Length: > 0 } text
            ? text
            : null;
}
