namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>A fault in the text of a schema. Immutable.</summary>
/// <param name="IsWarning">Whether a registry may accept the schema anyway.</param>
internal sealed record SchemaProblem(string Message, bool IsWarning = false)
{
    /// <summary>Reports that the schema may have faults that were not found.</summary>
    public static SchemaProblem Unchecked(string reason) =>
        new($"was not fully checked ({reason}); run plan --with-kafka to check it with the registry", IsWarning: true);
}
