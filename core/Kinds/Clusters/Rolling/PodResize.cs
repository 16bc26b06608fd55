namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>
/// A pod that differs from its desired template only in its CPU, so that Kubernetes can resize it in place. Immutable.
/// See decision 0097, and https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/.
/// </summary>
/// <param name="Mark">The revision label that identifies the desired template apart from its CPU.</param>
public sealed record PodResize(KubeObject Pod, CpuAmounts Cpu, string Mark)
{
    private const string RevisionLabel = StatefulSetMembers.RevisionLabel;

    private const string Pending = "PodResizePending";

    /// <summary>The StatefulSet if it has the desired template; otherwise null.</summary>
    public KubeObject? StatefulSet { get; init; }

    public bool IsMarked => Pod.Label(RevisionLabel)?.StartsWith(Mark, StringComparison.Ordinal) == true;

    /// <summary>The revision label of a pod that must restart for this CPU. Another CPU is tried again.</summary>
    public string FailureMark
    {
        get
        {
            var millicores = new[] { Cpu.Request, Cpu.Limit }.Select(amount => (long?)(amount?.Value * 1000));
            return $"{Mark}.{CanonicalJson.Hash(JsonSerializer.SerializeToElement(millicores))[..8]}";
        }
    }

    public bool HasFailed => Pod.Label(RevisionLabel) == FailureMark && !IsApplied;

    /// <summary>Whether the spec of the pod has the CPU.</summary>
    public bool IsRequested => Cpu.IsMetBy(CpuAmounts.OfKafka(Pod.At("spec", "containers").Items()));

    /// <summary>Whether the kubelet reports that the container runs with the CPU.</summary>
    public bool IsApplied => IsRequested && Condition is null && Cpu.IsMetBy(CpuAmounts.OfKafka(Pod.Status.Containers));

    /// <summary>Whether the kubelet will never apply the request. A condition may describe an earlier one.</summary>
    public bool IsInfeasible =>
        IsRequested
        && Pod.Status.Items("conditions")
            .Any(condition =>
                condition.Text("type") == Pending
                && condition.Text("reason") == "Infeasible"
                && (condition.At("observedGeneration")?.GetInt64() ?? 0) >= Pod.Generation
            );

    /// <summary>The kubelet's report about a resize that it has not completed; null if there is none.</summary>
    public LiveCondition? Condition => Pod.FindTrueCondition(Pending) ?? Pod.FindTrueCondition("PodResizeInProgress");

    /// <summary>Returns the merge patch for the subresource <c>resize</c>, which needs all containers.</summary>
    public KubeObject ToResizePatch()
    {
        var containers = JsonArray.Create(Pod.At("spec", "containers")!.Value)!;
        Cpu.WriteTo(containers);
        return Pod.ToApplyPatch("spec", new JsonObject { ["containers"] = containers });
    }

    public KubeObject ToRevisionPatch(string revision) =>
        Pod.ToApplyPatch("metadata", new JsonObject { ["labels"] = new JsonObject { [RevisionLabel] = revision } });
}
