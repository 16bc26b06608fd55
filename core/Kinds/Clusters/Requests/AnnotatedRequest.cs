using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Requests;

/// <summary>An annotation of a cluster that has a valid <see cref="ClusterRequest"/>. Immutable.</summary>
/// <param name="WrittenAt">The last write of the annotation's field manager; null if it is unknown.</param>
public sealed record AnnotatedRequest(string Name, OperationRequest Request, DateTimeOffset? WrittenAt)
{
    private const string ConditionType = "RequestsHealthy";

    public static IEnumerable<AnnotatedRequest> In(KubeObject live) =>
        new[] { Find(ClusterRequest.Rebalance, live), Find(ClusterRequest.Replace, live) }.OfType<AnnotatedRequest>();

    /// <summary>
    /// Returns the record whose result has made the annotation obsolete, so that a worker must remove it; otherwise
    /// null. A value that a user has set again after its result stays, because its removal would look like a success.
    /// </summary>
    public KafkaOperation? FindCompleted(ObservedState observed)
    {
        if (Request.FindRecord(observed) is not { } record || !Request.IsConcludedBy(record))
            return null;
        // The first comparison holds even if the clock of the worker is behind that of the API server.
        return WrittenAt == record.Spec.RequestedAt || WrittenAt <= record.Status.Since ? record : null;
    }

    /// <summary>Reports the first annotation of a cluster or of its pods that starts nothing.</summary>
    internal static ImmutableArray<CheckResult> Check(KubeObject live, ObservedState observed)
    {
        if (!observed.Objects.ContainsKey(ResourceType.KafkaOperations))
            return [];

        OperationType[] types = [ClusterRequest.Rebalance, ClusterRequest.Replace, PodRestartOperation.Instance];
        var unrecorded =
            from type in types
            from record in type.UnstoredIn(live, observed)
            select CheckResult.Unknown(
                ConditionType,
                "RequestNotRecorded",
                $"the request to {record.Spec.Description} waits for its KafkaOperation; if this lasts, check the "
                    + "roles and the quota for that kind"
            );
        var repeated = In(live).Select(request => request.CheckRepetition(observed)).OfType<CheckResult>();
        return [.. repeated.Concat(unrecorded).Take(1)];
    }

    private CheckResult? CheckRepetition(ObservedState observed)
    {
        if (Request.FindRecordObject(observed) is not { } stored)
            return null;

        var subject = $"the value {Request.Id} of the annotation {Name}";
        var problem = KafkaOperation.Read(stored) switch
        {
            null => $"may have run, because {stored.Key} is not a valid record",
            var record when Request.IsConcludedBy(record) && FindCompleted(observed) is null =>
                $"has already run, with the result {record.Status.Phase} in {stored.Key}",
            _ => null,
        };
        var remedy =
            $"to run it again, add a new suffix, such as {Request.Target}:ticket-17, or else remove the annotation";
        return problem is null
            ? null
            : CheckResult.Unhealthy(ConditionType, "RequestRepeated", $"{subject} {problem}; {remedy}");
    }

    private static AnnotatedRequest? Find<TParameters>(ClusterRequest<TParameters> type, KubeObject live)
        where TParameters : class =>
        type.FindAnnotated(live) is { } request
            ? new AnnotatedRequest(type.Annotation, request, FieldOwners.LastWriteTime(live, request.Path!))
            : null;
}
