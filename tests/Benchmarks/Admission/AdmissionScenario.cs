using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Benchmarks.Admission;

/// <summary>One kind of request to measure. Immutable.</summary>
/// <param name="Pairs">How often to send the request with and without the webhook.</param>
/// <param name="CreateRequest">Returns a different request for each number.</param>
internal sealed record AdmissionScenario(string Name, int Pairs, Func<int, ApiRequest> CreateRequest)
{
    private const string Setting = "log.retention.hours";
    private const int MinPairs = 3;

    /// <summary>Text in the webhook's warnings that shows that the request took the intended code path.</summary>
    public string? ExpectedWarning { get; init; }

    /// <summary>Returns all scenarios. The larger the object is, the fewer requests a scenario sends.</summary>
    public static AdmissionScenario[] All(int count)
    {
        var clusterPairs = Math.Max(MinPairs, count / 10);
        var fromGit = LargeCluster.FromGit(AdmissionPlatform.GitCluster);
        var created = LargeCluster.AppliedWithKubectl("created");
        return
        [
            TopicCreate(count),
            new("user create", Math.Max(MinPairs, count / 4), number => CreateUser($"created-{number}")),
            new("cluster create", clusterPairs, number => ApiRequest.Create(Renamed(created, $"created-{number}"))),
            new("cluster update by a worker", clusterPairs, number => ApplyCommit(fromGit, number)),
            new("cluster label change", clusterPairs, ChangeLabel),
            // A stored edit would leave a restart pending, and the preview omits restarts that are already pending.
            new("cluster edit", clusterPairs, number => EditSetting(AdmissionPlatform.Cluster, number).AsDryRun())
            {
                ExpectedWarning = "this change will restart",
            },
            new("largest object", Math.Max(MinPairs, count / 100), number =>
                EditSetting(AdmissionPlatform.LargestCluster, number)
            )
            {
                ExpectedWarning = "too large to preview",
            },
        ];
    }

    public static AdmissionScenario TopicCreate(int count) =>
        new("topic create", Math.Max(MinPairs, count / 2), number => CreateTopic($"created-{number}"));

    public static AdmissionScenario TopicCreateWithPolicies(int count) =>
        new("topic create with policies", Math.Max(MinPairs, count / 2), number =>
            PolicyWorkload.CreateTopic("created", number)
        )
        {
            ExpectedWarning = PolicyWorkload.ExpectedWarning,
        };

    public static ApiRequest CreateTopic(string name) =>
        ApiRequest.Create(Workload.ParseResource("topic.yaml", Workload.Topic(name, replicationFactor: 3)).Manifest);

    public static ApiRequest CreateUser(string name) =>
        ApiRequest.Create(Workload.ParseResource("user.yaml", Workload.User(name)).Manifest);

    private static ApiRequest ApplyCommit(KubeObject cluster, int number)
    {
        var json = LargeCluster.WithCommitMetadata(cluster.ToNode(), sequence: number + 2);
        json["spec"]!["config"]![Setting] = RetentionHours(number);
        return ApiRequest.ApplyAsWorker(KubeObject.Of(cluster.Key.Type, json));
    }

    private static ApiRequest ChangeLabel(int number)
    {
        var metadata = new JsonObject { ["labels"] = new JsonObject { ["team"] = $"team-{number}" } };
        return ApiRequest.Edit(ResourceKinds.Clusters, AdmissionPlatform.Cluster, new() { ["metadata"] = metadata });
    }

    private static ApiRequest EditSetting(string cluster, int number)
    {
        var spec = new JsonObject { ["config"] = new JsonObject { [Setting] = RetentionHours(number) } };
        return ApiRequest.Edit(ResourceKinds.Clusters, cluster, new() { ["spec"] = spec });
    }

    /// <summary>Returns a value that differs from the one with which the clusters are created.</summary>
    private static int RetentionHours(int number) => LargeCluster.RetentionHours + 1 + number;

    private static KubeObject Renamed(KubeObject resource, string name)
    {
        var json = resource.ToNode();
        json["metadata"]!["name"] = name;
        return KubeObject.Of(resource.Key.Type, json);
    }
}
