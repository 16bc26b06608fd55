namespace GitOpsKafka.Core.Kinds;

/// <summary>The kind whose resources record schema IDs. The modules of the registries cannot reference it.</summary>
internal interface ISchemaIdKind
{
    /// <summary>Returns the next value of <c>status.highestIds</c> of a registry, or null if it has no IDs.</summary>
    /// <param name="observed">If it lacks Schemas, the IDs of the current status remain.</param>
    IReadOnlyList<HighestSchemaId>? RetainIds(KubeObject registry, ObservedState observed);
}
