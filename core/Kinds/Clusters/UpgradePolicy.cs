using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Configures when a Kafka upgrade starts and how it is finalized. Immutable.</summary>
public sealed record UpgradePolicy
{
    [MaxLength(16)]
    [Description(
        "KafkaClusters that must be upgraded first, as NAME or NAMESPACE/NAME. A cluster in another namespace "
            + "must list this namespace in visibleTo. The upgrade starts when the listed clusters run the new version "
            + "on all nodes, are healthy and are finalized. If omitted, it starts immediately. Listing a cluster does "
            + "not protect it from deletion."
    )]
    public IReadOnlyList<string> After { get; init; } = [];

    [DefaultValue(FinalizePolicy.Auto)]
    [Description(
        "When to raise the metadata version, which prevents a downgrade. Auto raises it when all nodes run "
            + "the new version and are healthy. "
            + "Manual also waits for an approval of the result finalize=VERSION."
    )]
    public FinalizePolicy Finalize { get; init; } = FinalizePolicy.Auto;

    [MinLength(2), MaxLength(16), Duration]
    [Description(
        "How long all nodes must be ready on the new version before the metadata version is raised, such as "
            + "24h. If omitted, there is no delay."
    )]
    public string? Soak { get; init; }

    /// <summary>
    /// The time in dual-write mode after which a migration is finalized; null if it needs an approval.
    /// </summary>
    [MinLength(2), MaxLength(16), Duration]
    [Description(
        "How long a migration from ZooKeeper to KRaft stays in dual-write mode, such as 72h. An approval of "
            + "the result finalize=kraft ends that time. If omitted, the migration waits for that approval."
    )]
    public string? MigrationSoak { get; init; }

    [MaxLength(64)]
    [Description(
        "Other namespaces whose KafkaClusters can list this cluster in upgrade.after, which reveals its version "
            + "and health to them. Defaults to none. For any other namespace, this cluster counts as missing."
    )]
    public IReadOnlyList<string> VisibleTo { get; init; } = [];
}

public enum FinalizePolicy
{
    Auto,

    /// <summary>
    /// The upgrade is finalized only after an approval.
    /// </summary>
    Manual,
}
