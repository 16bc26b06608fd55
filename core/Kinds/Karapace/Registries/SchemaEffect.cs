namespace GitOpsKafka.Core.Kinds.Karapace.Registries;

/// <summary>
/// An effect on a subject or its registry. The name of each case is stored in events, so it must not change. A closed
/// hierarchy. Immutable.
/// </summary>
public abstract record SchemaEffect : Effect
{
    private SchemaEffect() { }

    public sealed record RegisterSchema(string Subject, SchemaType Type) : SchemaEffect
    {
        public override string Describe() => $"register the {Print.EnumValue(Type)} schema of subject {Subject}";

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Sets a compatibility level in a schema registry.</summary>
    /// <param name="Subject">
    /// Null for the registry's default, which applies to every subject without a level of its own.
    /// </param>
    /// <param name="Level">Null makes the subject use the registry's default.</param>
    public sealed record SetCompatibility(string? Subject, SchemaCompatibility? Level)
        : SchemaEffect,
            IServerConfigEffect,
            IUnreportedFailureEffect
    {
        public override string Describe() =>
            $"set compatibility of {(Subject is null ? "the registry" : $"subject {Subject}")}: "
            + $"{(Level is { } level ? Print.EnumValue(level) : "<default>")}";

        public override RiskClass Risk => RiskClass.Safe;
    }

    /// <summary>Soft-deletes a subject. Its schemas can still be retrieved by id.</summary>
    public sealed record DeleteSubject(string Subject) : SchemaEffect
    {
        public override string Describe() => $"delete subject {Subject}; its schemas remain available by id";

        /// <summary>A serializer that looks up its schema by subject fails afterward.</summary>
        public override RiskClass Risk => RiskClass.Availability;
    }
}
