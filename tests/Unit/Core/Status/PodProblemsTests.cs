namespace GitOpsKafka.Tests.Unit.Core.Status;

/// <summary>The statuses have the form in which Kubernetes reports them. Every pod was created at 10:00.</summary>
public sealed class PodProblemsTests
{
    private const string Backoff = """ "state": {"waiting": {"reason": "CrashLoopBackOff"}} """;

    private static readonly DateTimeOffset Created = new(2026, 3, 1, 10, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(
        Backoff + """, "lastState": {"terminated": {"reason": "OOMKilled", "exitCode": 137}}""",
        "pod orders-0 ran out of memory"
    )]
    [InlineData(
        Backoff
            + """, "lastState": {"terminated": {"reason": "Error", "message": "{\"volume\":\"data-0\",\"isFull\":true}"}}""",
        "pod orders-0 keeps failing, and its volume data-0 is full"
    )]
    [InlineData(
        """ "restartCount": 2, "state": {"terminated": {"reason": "Error", "message": "the text of a program"}}""",
        "pod orders-0 keeps failing"
    )]
    [InlineData(
        """ "restartCount": 4, "state": {"running": {"startedAt": "2026-03-01T10:09:30Z"}}""",
        "pod orders-0 keeps failing"
    )]
    [InlineData(""" "restartCount": 4, "state": {"running": {"startedAt": "2026-03-01T10:05:00Z"}}""", null)]
    [InlineData(
        """
            "restartCount": 4, "state": {"running": {"startedAt": "2026-03-01T10:08:00Z"}}, "lastState": {"terminated":
              {"exitCode": 1, "startedAt": "2026-03-01T10:05:00Z", "finishedAt": "2026-03-01T10:07:30Z"}}
            """,
        "pod orders-0 keeps failing"
    )]
    [InlineData(
        """
            "restartCount": 4, "state": {"running": {"startedAt": "2026-03-01T10:08:00Z"}}, "lastState": {"terminated":
              {"exitCode": 1, "startedAt": "2026-02-01T10:05:00Z", "finishedAt": "2026-03-01T10:07:30Z"}}
            """,
        null
    )]
    [InlineData(""" "restartCount": 1, "state": {"running": {"startedAt": "2026-03-01T10:09:30Z"}}""", null)]
    [InlineData(
        """ "image": "kafka:typo", "state": {"waiting": {"reason": "ImagePullBackOff"}}""",
        "pod orders-0 cannot pull kafka:typo"
    )]
    [InlineData(
        """ "state": {"waiting": {"reason": "ContainerCreating"}}""",
        "pod orders-0 still waits for a volume, its image or its network"
    )]
    public void Container_that_does_not_run_is_explained(string container, string? cause)
    {
        var pod = Pod(
            "node-1",
            $$"""
            "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-03-01T10:00:00Z"}],
            "containerStatuses": [{"name": "kafka", "ready": false, {{container}} }]
            """
        );

        Assert.Equal(cause, PodProblems.Find(pod, WithPvc("Bound"), Created.AddMinutes(10))?.Cause);
    }

    [Theory]
    [InlineData("pod has unbound immediate PersistentVolumeClaims.", "Pending", "kubectl describe pvc", false)]
    [InlineData(
        "3 node(s) didn't find available persistent volumes to bind.",
        "Pending",
        "kubectl describe pvc",
        false
    )]
    [InlineData("3 Insufficient memory.", "Pending", "add a machine", false)]
    [InlineData("2 node(s) had volume node affinity conflict.", "Bound", "#a-machine-is-lost", true)]
    [InlineData("2 node(s) didn't match PersistentVolume's node affinity.", "Bound", "#a-machine-is-lost", true)]
    [InlineData("1 Insufficient cpu, 2 node(s) had volume node affinity conflict.", "Bound", "add a machine", false)]
    [InlineData(
        "1 node(s) didn't match Pod's node affinity/selector, 2 node(s) had volume node affinity conflict.",
        "Bound",
        "add a machine",
        false
    )]
    public void Unschedulable_pod_is_explained_after_a_minute(
        string message,
        string phase,
        string step,
        bool isStranded
    )
    {
        var pod = Pod(
            null,
            $$"""
            "conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable",
              "message": "0/3 nodes are available: {{message}}", "lastTransitionTime": "2026-03-01T10:00:00Z"}]
            """
        );

        var problem = PodProblems.Find(pod, WithPvc(phase), Created.AddSeconds(61));

        Assert.Null(PodProblems.Find(pod, WithPvc(phase), Created.AddSeconds(59)));
        Assert.Contains(step, problem?.NextStep, StringComparison.Ordinal);
        Assert.Equal(isStranded, PodProblems.IsVolumeStranded(pod, owner: null));
    }

    /// <summary>The scheduler sets no condition while it waits for the provisioner.</summary>
    [Fact]
    public void Pvc_that_is_never_provisioned_is_named() =>
        Assert.Equal(
            "PVC data-0-orders-0 of pod orders-0 is not bound",
            PodProblems.Find(Pod(null, """ "phase": "Pending" """), WithPvc("Pending"), Created.AddMinutes(2))?.Cause
        );

    [Theory]
    [InlineData(10, null)]
    [InlineData(12, "machine node-1 has not stopped pod orders-0")]
    public void Pod_that_outlives_its_grace_period_names_its_machine(int minutes, string? cause)
    {
        var json = Pod("node-1", """ "phase": "Running" """).ToNode();
        json["metadata"]!["deletionTimestamp"] = "2026-03-01T10:10:00Z";
        var pod = KubeObject.Of(ResourceType.Pods, json);

        Assert.Equal(cause, PodProblems.Find(pod, WithPvc("Bound"), Created.AddMinutes(minutes))?.Cause);
    }

    [Fact]
    public void Failed_download_is_explained_with_its_termination_message()
    {
        var pod = Pod(
            "node-1",
            $$"""
            "initContainerStatuses": [{"name": "gitopskafka-download", {{Backoff}},
              "lastState": {"terminated": {"exitCode": 1, "message": "cannot download plugin jdbc"} } }]
            """
        );

        Assert.Equal(
            "pod orders-0 cannot download plugin jdbc",
            PodProblems.Find(pod, WithPvc("Bound"), Created)?.Cause
        );
    }

    [Theory]
    [InlineData("orders", "cannot download the JMX exporter", ", but pod orders-0 cannot download the JMX exporter")]
    [InlineData("orders", "", "")]
    [InlineData("payments", "cannot download the JMX exporter", "")]
    public void Pod_that_started_without_a_download_is_reported(string cluster, string message, string clause)
    {
        var json = Pod(
                "node-1",
                $$"""
                "initContainerStatuses": [{"name": "gitopskafka-download",
                  "state": {"terminated": {"exitCode": 0, "message": "{{message}}"} } }]
                """
            )
            .ToNode();
        json["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Cluster] = cluster };
        var observed = ObservedState.Unknown.With(KubeObject.Of(ResourceType.Pods, json));

        Assert.Equal(clause, PodProblems.DescribeSkippedDownload("streaming", "orders", observed));
    }

    private static KubeObject Pod(string? machine, string status)
    {
        var json = JsonNode.Parse(
            $$"""
            {"metadata": {"name": "orders-0", "namespace": "streaming", "creationTimestamp": "2026-03-01T10:00:00Z"},
             "spec": {"volumes": [{"name": "data-0", "persistentVolumeClaim": {"claimName": "data-0-orders-0"} }]},
             "status": { {{status}} } }
            """
        )!;
        if (machine is not null)
            json["spec"]!["nodeName"] = machine;
        return KubeObject.Of(ResourceType.Pods, json);
    }

    private static ObservedState WithPvc(string phase)
    {
        var json = JsonNode.Parse(
            $$"""{"metadata": {"name": "data-0-orders-0", "namespace": "streaming"}, "status": {"phase": "{{phase}}"} }"""
        )!;
        var pvc = KubeObject.Of(ResourceType.PersistentVolumeClaims, json);
        var pvcs = ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(pvc.Key, pvc);
        return ObservedState.Unknown with { Objects = ObservedState.Unknown.Objects.SetItem(pvc.Key.Type, pvcs) };
    }
}
