using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Tests.Unit.Core.Observation;

public sealed class KafkaPodStateTests
{
    [Theory]
    [InlineData(
        """{"containerStatuses": [{"name": "kafka", "state": {"waiting": {"reason": "ErrImagePull", "message": "manifest unknown"} } }]}""",
        "ErrImagePull: manifest unknown"
    )]
    [InlineData(
        """{"containerStatuses": [{"name": "kafka", "state": {"waiting": {"reason": "CreateContainerConfigError", "message": "secret \"jaas\" not found"} } }]}""",
        "CreateContainerConfigError: secret \"jaas\" not found"
    )]
    [InlineData(
        """{"containerStatuses": [{"name": "kafka", "state": {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off 40s"} }, "lastState": {"terminated": {"reason": "OOMKilled", "exitCode": 137} } }]}""",
        "CrashLoopBackOff: OOMKilled, exit code 137"
    )]
    [InlineData(
        """{"conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "0/3 nodes are available"}]}""",
        "Unschedulable: 0/3 nodes are available"
    )]
    [InlineData(
        """{"initContainerStatuses": [{"name": "copy", "state": {"waiting": {"reason": "ImagePullBackOff"} } }], "containerStatuses": [{"name": "kafka", "state": {"waiting": {"reason": "PodInitializing"} } }]}""",
        "ImagePullBackOff"
    )]
    public void Failure_reason_comes_from_the_pod_status(string status, string expected) =>
        Assert.Equal(expected, KafkaPodState.FailureReasonOf(Pod(status)));

    [Theory]
    [InlineData("{}", "CrashLoopBackOff: Error, exit code 1; its rack is not known")]
    [InlineData(
        """{"gitopskafka.io/rack": "a"}""",
        "CrashLoopBackOff: Error, exit code 1; its external address is not known"
    )]
    [InlineData(
        """{"gitopskafka.io/rack": "a", "gitopskafka.io/advertised": "LB://lb:9095"}""",
        "CrashLoopBackOff: Error, exit code 1"
    )]
    public void Failure_reason_names_a_missing_rack_or_address(string annotations, string expected) =>
        Assert.Equal(
            expected,
            KafkaPodState.FailureReasonOf(
                KubeObject.Of(
                    ResourceType.Pods,
                    JsonElement.Parse(
                        $$"""
                        {"metadata": {"name": "orders-brokers-0", "annotations": {{annotations}} },
                         "spec": {"containers": [{"name": "kafka", "env": [{"name": "FACTS", "value": "rack advertised"}]}]},
                         "status": {"containerStatuses": [{"name": "kafka", "state": {"waiting": {"reason": "CrashLoopBackOff"} }, "lastState": {"terminated": {"reason": "Error", "exitCode": 1} } }]} }
                        """
                    )
                )
            )
        );

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"containerStatuses": [{"name": "kafka", "state": {"running": {} } }]}""")]
    [InlineData(
        """{"containerStatuses": [{"name": "kafka", "state": {"waiting": {"reason": "ContainerCreating"} } }]}"""
    )]
    [InlineData(
        """{"containerStatuses": [{"name": "kafka", "state": {"running": {} } }, {"name": "agent", "state": {"waiting": {"reason": "CrashLoopBackOff"} } }]}"""
    )]
    [InlineData(
        """{"initContainerStatuses": [{"name": "agent", "state": {"waiting": {"reason": "CrashLoopBackOff"} } }], "containerStatuses": [{"name": "kafka", "state": {"running": {} } }]}"""
    )]
    public void Running_or_starting_node_has_no_failure_reason(string status) =>
        Assert.Null(KafkaPodState.FailureReasonOf(Pod(status)));

    [Theory]
    [InlineData("""{"name": "kafka", "started": false, "state": {"running": {} } }""", true)]
    [InlineData("""{"name": "kafka", "started": true, "state": {"running": {} } }""", false)]
    [InlineData(
        """{"name": "kafka", "started": false, "state": {"waiting": {"reason": "CrashLoopBackOff"} } }""",
        false
    )]
    [InlineData("""{"name": "agent", "started": false, "state": {"running": {} } }""", false)]
    public void Node_is_starting_until_its_startup_probe_succeeds(string container, bool isStarting) =>
        Assert.Equal(isStarting, KafkaPodState.IsStarting(Pod($$"""{"containerStatuses": [{{container}}]}""")));

    [Theory]
    [InlineData(
        """{"name": "kafka", "restartCount": 0, "state": {"waiting": {"reason": "ContainerCreating"} }, "lastState": {} }""",
        true
    )]
    [InlineData("""{"name": "kafka", "restartCount": 0, "state": {"running": {} }, "lastState": {} }""", false)]
    [InlineData(
        """{"name": "kafka", "restartCount": 0, "state": {"waiting": {"reason": "ContainerCreating"} }, "lastState": {"terminated": {"exitCode": 137} } }""",
        false
    )]
    [InlineData(
        """{"name": "kafka", "restartCount": 1, "state": {"waiting": {"reason": "ContainerCreating"} }, "lastState": {} }""",
        false
    )]
    [InlineData(
        """{"name": "agent", "restartCount": 0, "state": {"waiting": {"reason": "ContainerCreating"} }, "lastState": {} }""",
        false
    )]
    public void Node_that_waits_for_its_first_start_has_never_run(string container, bool hasNeverRun) =>
        Assert.Equal(hasNeverRun, KafkaPodState.HasNeverRun(Pod($$"""{"containerStatuses": [{{container}}]}""")));

    private static KubeObject Pod(string status) =>
        KubeObject.Of(
            ResourceType.Pods,
            JsonElement.Parse($$"""{"metadata": {"name": "orders-brokers-0"}, "status": {{status}} }""")
        );
}
