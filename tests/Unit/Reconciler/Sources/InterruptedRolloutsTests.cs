using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Tests.Unit.Reconciler.Sources;

public sealed class InterruptedRolloutsTests
{
    private const string StatefulSet = """
        {"metadata": {"name": "orders", "namespace": "streaming",
          "ownerReferences": [{"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "name": "orders"}]}}
        """;

    private static readonly DateTimeOffset Created = new(2026, 3, 1, 10, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("Pending", "ImagePullBackOff", 7, 0)]
    [InlineData("Pending", "ImagePullBackOff", 9, 1)]
    [InlineData("Running", "CrashLoopBackOff", 1, 1)]
    public void Only_a_pending_pod_gets_time_to_start(string phase, string reason, int minutes, int interrupted)
    {
        var pod = $$"""
            {"metadata": {"name": "orders-0", "namespace": "streaming", "creationTimestamp": "2026-03-01T10:00:00Z"},
             "spec": {"nodeName": "node-1"},
             "status": {"phase": "{{phase}}", "containerStatuses": [{"name": "kafka",
               "state": {"waiting": {"reason": "{{reason}}"} }, "lastState": {"terminated": {"exitCode": 1} } }]} }
            """;
        var observed = Add(Add(ObservedState.Unknown, ResourceType.StatefulSets, StatefulSet), ResourceType.Pods, pod);

        Assert.Equal(interrupted, InterruptedRollouts.Find([], observed, Created.AddMinutes(minutes)).Count);
    }

    private static ObservedState Add(ObservedState observed, ResourceType type, string json)
    {
        var live = KubeObject.Of(type, JsonNode.Parse(json)!);
        var objects = ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(live.Key, live);
        return observed with { Objects = observed.Objects.SetItem(type, objects) };
    }
}
