using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

internal sealed partial class World
{
    /// <summary>Adds the records that a worker creates for the annotations of the cluster.</summary>
    public World HasRequestRecords()
    {
        var live = GetLive(OrdersCluster);
        foreach (var request in AnnotatedRequest.In(live).Select(annotated => annotated.Request))
        {
            var origin = RequestOrigin.Of(request, live, ObservedState.Unknown);
            var record = RecordPlanning.Open(request, latest: null, origin)!.Record.ToObject();
            _objects[record.Key] = record;
        }

        return this;
    }
}
