using GitOpsKafka.Tests.Simulation.Operations;

namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>One operation, with the evidence for its result in the simulated servers.</summary>
/// <param name="Type">The type of its record, if it has one.</param>
/// <param name="Resource">The resource that has the request.</param>
/// <param name="Before">The files before the operation.</param>
/// <param name="Effect">The kind of the write that does its work.</param>
internal sealed record MatrixOperation(
    string Type,
    ResourceKey Resource,
    ImmutableSortedDictionary<string, string> Before,
    string Effect,
    Func<OperatedCluster, bool> IsAchieved
)
{
    public static IEnumerable<MatrixOperation> All => NodeOperations.All.Concat(ClientOperations.All);

    /// <summary>The files of the commit that requests the operation; null if no commit does.</summary>
    public ImmutableSortedDictionary<string, string>? After { get; init; }

    /// <summary>The files with other resources for the same objects in Kafka; null if they cannot be renamed.</summary>
    public ImmutableSortedDictionary<string, string>? Renamed { get; init; }

    /// <summary>The annotation and the value with which a user requests the operation.</summary>
    public (string Name, string Value)? Request { get; init; }

    /// <summary>The pod that gets the annotation of <see cref="Request"/>; null if the resource gets it.</summary>
    public string? AnnotatedPod { get; init; }

    public Func<OperatedCluster, Task> PrepareAsync { get; init; } = _ => Task.CompletedTask;

    /// <summary>Causes an automatic request, or a reason to wait.</summary>
    public Action<OperatedCluster>? Provoke { get; init; }

    /// <summary>Ends that wait after a few minutes.</summary>
    public Action<OperatedCluster>? Release { get; init; }

    /// <summary>What the clients do after the result, so that a second run would have a visible effect.</summary>
    public Action<OperatedCluster>? Continue { get; init; }

    /// <summary>Whether the effect happens completely or not at all, and must not be repeated.</summary>
    public bool IsAtomic { get; init; }

    /// <summary>Whether the cluster has a quota for the default user.</summary>
    public bool DeclaresQuota { get; init; }

    /// <summary>Whether only the status reports the work, which then has no record.</summary>
    public bool Converges =>
        Type is "scaling" or "voter-change" or "internal-replication" or "volume-removal" or "migration";

    /// <summary>Whether the record is the approval of a change, and the effect is that change.</summary>
    public bool IsApproval => Type == "approval";

    public bool IsCancelable =>
        Type
            is "rebalance"
                or "replacement"
                or "volume-growth"
                or "remount"
                or "pod-restart"
                or "group-reset"
                or "connector-offsets"
                or "delayed-deletion";

    public IEnumerable<Disturbance> Disturbances =>
        Enum.GetValues<Disturbance>()
            .Where(disturbance =>
                disturbance switch
                {
                    Disturbance.Rename => Renamed is not null,
                    Disturbance.SuspendedRevert => After is not null,
                    Disturbance.SecondOperation => Type
                        is not ("group-reset" or "connector-offsets" or "connector-restart"),
                    _ => true,
                }
            );
}
