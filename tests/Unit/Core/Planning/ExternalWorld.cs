using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>A connected external cluster, in Git and live, whose principal is <c>User:gitops</c>.</summary>
internal sealed class ExternalWorld
{
    /// <param name="spec">Additional spec fields of the cluster, as a JSON fragment that starts with a comma.</param>
    public ExternalWorld(string spec = "")
    {
        var cluster = Cluster(spec);
        World
            .HasInGit(cluster)
            .Has(cluster, json =>
                json["status"] = JsonNode.Parse(
                    """{"observedGeneration":1,"clusterId":"c1","principals":["User:gitops"]}"""
                )
            );
    }

    public static ResourceKey Key { get; } = ResourceKey.Of(ExternalKafkaCluster.KindName, "streaming", "legacy");

    public World World { get; } = new();

    /// <summary>Null while the cluster has not responded.</summary>
    public TopicListing? Topics { get; set; } = new(ImmutableSortedDictionary<string, TopicView>.Empty);

    public UserListing Users { get; set; } = new(ImmutableSortedDictionary<string, UserView>.Empty);

    public ObservedState Observed =>
        Topics is null ? World.Observed : World.Observed.WithView(Key, Topics).WithView(Key, Users);

    public static DesiredResource Cluster(string spec) =>
        World.Manifest(
            "ExternalKafkaCluster",
            "legacy",
            $$"""  "connection":{"bootstrapServers":"127.0.0.1:9092"} {{spec}} """
        );

    public static DesiredResource Topic(string spec, string name = "orders") => Dependent("KafkaTopic", name, spec);

    public static DesiredResource User(string spec, string name = "checkout") => Dependent("KafkaUser", name, spec);

    /// <summary>Returns a status whose conditions have the given transition times, in seconds since 1970.</summary>
    public static Action<JsonObject> Stalled(string reason, int stalledAt = 0, int failingSince = 0) =>
        json =>
            json["status"]!["conditions"] = new JsonArray(
                Condition("Ready", "False", reason, failingSince),
                Condition("Stalled", "True", reason, stalledAt)
            );

    public static JsonObject Condition(string type, string status, string reason, int since = 0) =>
        new()
        {
            ["type"] = type,
            ["status"] = status,
            ["reason"] = reason,
            ["message"] = "the broker's message",
            ["lastTransitionTime"] = $"{DateTimeOffset.FromUnixTimeSeconds(since):s}Z",
        };

    public ExternalWorld HasInGit(DesiredResource resource)
    {
        World.HasInGit(resource);
        return this;
    }

    /// <summary>Adds a resource to Git and to Kubernetes.</summary>
    public ExternalWorld Has(DesiredResource resource, Action<JsonObject>? edit = null)
    {
        World.HasInGit(resource).Has(resource, edit);
        return this;
    }

    /// <summary>Adds a topic with 6 partitions and 3 replicas to Kafka.</summary>
    public ExternalWorld HasTopic(params (string Key, string Value)[] config)
    {
        var view = new TopicView(
            "orders",
            [.. Enumerable.Range(0, 6).Select(id => new PartitionView(id, 0, [0, 1, 2], [0, 1, 2]))],
            config.ToImmutableSortedDictionary(pair => pair.Key, pair => pair.Value)
        );
        Topics = Topics! with { Topics = Topics.Topics.SetItem(view.Name, view) };
        return this;
    }

    public ExternalWorld HasUser(string name, UserView view)
    {
        Users = Users with { Users = Users.Users.SetItem(name, view) };
        return this;
    }

    public Plan Plan() => Planner.Plan(World.Revision, Observed, PlanPolicy.Default, includeInProgress: true);

    /// <summary>Returns the only change of the plan.</summary>
    public Change Change() => Assert.Single(Plan().Changes);

    /// <summary>Describes the effects of the only change, except the write of the resource.</summary>
    public string[] Effects() =>
        [.. Change().Effects.Where(effect => effect is not Effect.ApplyObject).Select(effect => effect.Describe())];

    private static DesiredResource Dependent(string kind, string name, string spec) =>
        World.Manifest(kind, name, $$""" "clusterRef":{"kind":"ExternalKafkaCluster","name":"legacy"}, {{spec}} """);
}
