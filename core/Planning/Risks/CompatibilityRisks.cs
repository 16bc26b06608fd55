namespace GitOpsKafka.Core.Planning.Risks;

/// <summary>Rates a change of the compatibility level of a subject or a registry. Pure.</summary>
internal static class CompatibilityRisks
{
    /// <summary>Without a check, a producer can register a schema that the consumers cannot read.</summary>
    public static IEnumerable<Hazard> Between(SchemaCompatibility? previous, SchemaCompatibility? level) =>
        level == SchemaCompatibility.None && previous != SchemaCompatibility.None
            ? [new Hazard(RiskClass.Availability, "the end of compatibility checks")]
            : [];
}
