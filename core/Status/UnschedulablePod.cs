using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Status;

/// <summary>Whether a machine can reach the volumes of an unschedulable pod. Immutable.</summary>
public sealed record UnschedulablePod
{
    public const string Field = "unschedulablePods";

    [ListKey, Required, Description("UID of the pod.")]
    public string Uid { get; init; } = "";

    [Description("Why no machine can reach a volume of the pod. Absent if a machine can.")]
    public string? StrandedBy { get; init; }

    /// <param name="owner">The resource that the pod belongs to.</param>
    /// <returns>Null if the worker has not read the volumes of the pod.</returns>
    public static UnschedulablePod? Find(KubeObject? owner, KubeObject pod) =>
        owner?.Status.Read<UnschedulablePod[]>(Field)?.FirstOrDefault(entry => entry.Uid == pod.Uid);
}
