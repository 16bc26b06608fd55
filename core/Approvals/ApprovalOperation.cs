using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Approvals;

/// <summary>
/// The wait of a change for its approval. Every kind can have it. A <see cref="GrantedApproval"/> in the views of the
/// resource ends the wait.
/// </summary>
public sealed class ApprovalOperation : OperationType
{
    private ApprovalOperation()
        : base("approval") { }

    public static ApprovalOperation Instance { get; } = new();

    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed)
    {
        if (NeededApproval.Of(resource) is not { } needed || FindGranted(needed.Result, resource, observed) is not null)
            yield break;
        var key = ResourceKinds.ResourceOf(resource.Key);
        var description = needed.ManifestHash is null ? $"delete {key}" : $"apply {needed.Result} to {key}";
        yield return RequestOfState(resource, needed.Result, description);
    }

    public override string ResultToApprove(KafkaOperation record) => record.Spec.Target;

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        FindGranted(record.Spec.Target, live, observed) is { } granted
            ? new(OperationPhase.Succeeded, $"{granted.By} approved it with {MetadataKeys.Approve}: {granted.Value}")
            : OperationResult.Withdrawn($"no change of {record.Resource} waits for it any longer");

    public override OperationResult ConcludeWithoutResource(KafkaOperation record) =>
        OperationResult.Withdrawn($"{record.Resource} was deleted");

    internal override string? FindCommit(KubeObject live, ObservedState observed) => NeededApproval.Of(live)?.Commit;

    private static GrantedApproval? FindGranted(string result, KubeObject live, ObservedState observed) =>
        observed.ViewsOf<GrantedApproval>().GetValueOrDefault(ResourceKinds.ResourceOf(live.Key)) is { } granted
        && granted.Covers(result)
            ? granted
            : null;
}
