using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// The highest ID that a Schema has recorded in one context of a registry. The status of the registry keeps it, because
/// records still use the ID after that Schema is deleted. Immutable.
/// </summary>
public sealed record HighestSchemaId
{
    public const string ListDescription =
        "The highest schema ID that a Schema has recorded, for each context. It shows whether the registry has lost "
        + "its data, also after that Schema is deleted.";

    [Description("Schema ID.")]
    public int Id { get; init; }

    [Description("Subject that had this ID.")]
    public string Subject { get; init; } = "";

    [Description("Version of the subject that had this ID.")]
    public int Version { get; init; }

    [Description("Hash of the schema that the registry returned for this ID.")]
    public string? Fingerprint { get; init; }

    [Description("The registry's last approval of a loss of IDs when the ID was recorded.")]
    public string? AcceptedIdLoss { get; init; }

    /// <inheritdoc cref="ISchemaIdKind.RetainIds"/>
    public static IReadOnlyList<HighestSchemaId>? Retain(KubeObject registry, ObservedState observed) =>
        ResourceKinds.All.OfType<ISchemaIdKind>().Single().RetainIds(registry, observed);
}
