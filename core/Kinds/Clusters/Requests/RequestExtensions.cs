using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Requests;

/// <summary>Reads the records of a <see cref="ClusterRequest"/>. Pure.</summary>
public static class RequestExtensions
{
    extension(OperationType type)
    {
        /// <summary>The path of the only delta of a change that a record of this type has caused.</summary>
        public string Path => $"operation.{type.Name}";

        /// <summary>
        /// Returns the records that a change must still advance, without those that lack an approval or that a worker
        /// is about to end. The running ones come first, and then the oldest.
        /// </summary>
        public List<KafkaOperation> PendingIn(KubeObject? live, ObservedState observed) =>
            live is null
                ? []
                :
                [
                    .. type.UnfinishedOf(live, observed)
                        .Where(record => record.MissingApproval is null)
                        .Where(record => RecordPlanning.Review(record, live, observed)?.Result is null)
                        .OrderBy(record => record.IsWaiting),
                ];

        /// <summary>Returns the records that a worker has yet to create for the requests of a cluster.</summary>
        public IEnumerable<KafkaOperation> UnstoredIn(KubeObject live, ObservedState observed) =>
            RecordPlanning
                .Plan(type, live, observed)
                .Select(update => update.Record)
                .Where(record => record.Live is null);
    }

    extension(KafkaOperation record)
    {
        /// <summary>Why the worker has made the request; null if a user has.</summary>
        public AutomaticAction? Action =>
            record.Spec is { Feature: { } feature, RequestedAt: { } since }
                ? new AutomaticAction
                {
                    Feature = feature,
                    State = ActionState.Requested,
                    Action = record.Spec.Description,
                    Reason = record.Spec.RequestedBy ?? "",
                    Since = since,
                }
                : null;

        /// <summary>The moves of a rebalance; null for another type.</summary>
        public BalanceRequest? Moves =>
            record.Spec.Type == ClusterRequest.Rebalance.Name ? ClusterRequest.Rebalance.ParametersOf(record) : null;

        /// <summary>The part of a change ID that distinguishes two records with the same target.</summary>
        internal string Occurrence => $"{record.Key.Name}/{record.Spec.RequestedAt?.ToUnixTimeSeconds()}";
    }
}
