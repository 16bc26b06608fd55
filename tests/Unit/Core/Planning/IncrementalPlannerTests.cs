using CsCheck;
using GitOpsKafka.Core.Planning.Incremental;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class IncrementalPlannerTests
{
    private static readonly DesiredResource[] Parents =
    [
        World.Cluster(),
        ClusterWithTenant(),
        World.Registry(),
        World.Connect(),
    ];

    private static readonly DesiredResource[] Children =
    [
        World.Topic("a"),
        World.Topic("a", partitions: 3),
        World.Topic("b"),
        World.Topic("b", config: """{"retention.ms":"1000"}"""),
        World.User(),
        World.User(""" "quotas":{"producerByteRate":1024} """),
        World.Subject(),
        World.Subject(type: "long"),
        World.Connector(),
        Moved(World.Topic("b"), "streaming", cluster: "payments"),
        Moved(World.Topic("a-of-tenant"), "shop", cluster: "orders"),
    ];

    private readonly IncrementalPlanner _planner = new();

    [Fact]
    public void Incremental_plan_equals_the_full_plan_after_every_step_of_any_history() =>
        Gen.Select(Gen.Int[0, 22], Gen.Int[0, 999])
            .Array[60]
            .Sample(
                steps =>
                {
                    var planner = new IncrementalPlanner();
                    var world = new World().HasInGit(Children).HasInGit(World.Topic("kept"));
                    foreach (var resource in Children.Concat(Parents))
                        world.Has(resource);
                    var commit = World.Commit;
                    var hiddenViews = false;
                    var others = OtherSources.None;
                    world.HasInGit(Parents[0]).Has(Parents[0]).HasNodesOf(Parents[0]);
                    foreach (var (step, choice) in steps)
                    {
                        if (step == 0)
                            commit = commit with { Sha = $"{choice:x40}", Sequence = commit.Sequence + 1 };
                        else if (step == 1)
                            hiddenViews = !hiddenViews;
                        else if (step == 22)
                            others = OtherSourceWith(Children[choice % Children.Length]);
                        else
                            Apply(world, step, choice);
                        var revision = world.Revision with { Commit = commit };
                        var observed = world.Observed;
                        if (hiddenViews)
                            observed = new ObservedState(observed.Objects) { Deleted = observed.Deleted };
                        observed = observed with { Others = others };
                        var policy = PlanPolicy.Default with { RestoreDrift = choice % 5 > 0 };

                        AssertSamePlan(planner, revision, observed, policy);

                        // A commit usually arrives while the snapshots are the same as in the previous pass.
                        if (choice % 3 == 0)
                        {
                            revision = world.HasInGit(Children[step % Children.Length]).Revision with
                            {
                                Commit = commit,
                            };
                            AssertSamePlan(planner, revision, observed, policy);
                        }
                    }
                },
                iter: Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1" ? 400 : 25,
                threads: 1
            );

    [Fact]
    public void Only_resources_with_a_changed_input_are_planned_again()
    {
        var world = new World();
        foreach (var name in Enumerable.Range(0, 50).Select(number => $"topic-{number}"))
            world.HasInGit(World.Topic(name)).Has(World.Topic(name)).HasTopic(name, 6);
        Assert.Equal(50, CountPlanned(world.Revision, world.Observed));
        Assert.Equal(50, CountPlanned(world.Revision, new ObservedState(world.Observed.Objects)));

        Assert.Equal(0, CountPlanned(world.Revision, world.Observed));
        Assert.Equal(0, CountPlanned(world.HasTopic("topic-1", 6).Revision, world.Observed));
        Assert.Equal(0, CountPlanned(world.Has(World.Cluster()).Revision, world.Observed));
        Assert.Equal(1, CountPlanned(world.HasTopic("topic-1", 6, ("retention.ms", "1")).Revision, world.Observed));
        Assert.Equal(1, CountPlanned(world.HasTopic("topic-1", 6).Revision, world.Observed));
        Assert.Equal(1, CountPlanned(world.Has(World.Topic("topic-2")).Revision, world.Observed));
        var next = world.HasInGit(World.Topic("topic-3", partitions: 12)).Revision with
        {
            Commit = World.Commit with { Sha = new string('b', 40) },
        };
        Assert.Equal(1, CountPlanned(next, world.Observed));
        Assert.Equal(0, CountPlanned(next, world.Observed));

        _planner.Clear();
        Assert.Equal(50, CountPlanned(next, world.Observed));
    }

    [Fact]
    public void Change_of_a_topic_covers_only_the_family_of_its_cluster()
    {
        var other = Moved(World.Topic("other"), "streaming", cluster: "payments");
        var world = new World().HasInGit(Parents[0], World.Topic("a"), World.Topic("b"), other);
        var scope = new PlanScope();

        Assert.Equal(["orders", "a", "b", "other"], Covered(world));
        Assert.Empty(Covered(world));
        Assert.Equal(["other"], Covered(world.Has(other)));
        Assert.Equal(["orders", "a", "b"], Covered(world.HasInGit(World.Topic("a", partitions: 9))));
        Assert.Equal(["orders"], Covered(world.HasStorageClass("fast", allowsExpansion: true)));

        IEnumerable<string> Covered(World state) =>
            scope.Update(state.Revision, state.Observed).Unsettled!.Select(desired => desired.Key.Name);
    }

    private static DesiredResource Moved(DesiredResource topic, string @namespace, string cluster)
    {
        var json = topic.Manifest.ToNode();
        json["metadata"]!["namespace"] = @namespace;
        json["spec"]!["topicName"] = topic.Key.Name.Split('-')[0];
        json["spec"]!["clusterRef"] = new JsonObject { ["name"] = cluster, ["namespace"] = "streaming" };
        return World.Desired(json.ToJsonString());
    }

    private static DesiredResource ClusterWithTenant()
    {
        var json = World.Cluster().Manifest.ToNode();
        json["spec"]!["tenants"] = JsonNode.Parse("""[{"namespaces":["shop"],"topicPrefixes":["a"]}]""");
        return World.Desired(json.ToJsonString());
    }

    private static OtherSources OtherSourceWith(DesiredResource resource)
    {
        var commit = World.Commit with { Source = ResourceKey.Of("GitSource", "gitopskafka", "apps") };
        return new OtherSources([new World().HasInGit(resource).Revision with { Commit = commit }], []);
    }

    private static void AssertSamePlan(
        IncrementalPlanner planner,
        Revision revision,
        ObservedState observed,
        PlanPolicy policy
    ) =>
        Assert.Equal(
            Describe(Planner.Plan(revision, observed, policy, includeInProgress: true)),
            Describe(planner.Plan(revision, observed, policy))
        );

    private static void Apply(World world, int step, int choice)
    {
        var child = Children[choice % Children.Length];
        var parent = Parents[choice % Parents.Length];
        var childKey = child.Manifest.Key;
        var isLive = world.Observed.Find(childKey) is not null;
        _ = step switch
        {
            2 => world.HasInGit(child),
            3 => world.RemoveFromGit(child.Key),
            4 => world.Has(child),
            5 => world.HasUnmanaged(child),
            6 when isLive => world.Lacks(childKey.Type, childKey.Name, choice % 2 == 0 ? $"uid-{choice}" : null),
            7 => world.ReplaceSpec(child),
            8 => world.Edit(key => key == childKey, json => SetCondition(json, choice)),
            9 => world.Has(parent),
            10 => world.Has(parent, json => json["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z"),
            11 => world.HasTopic(choice % 2 == 0 ? "a" : "b", 3 + choice % 5),
            12 => choice % 2 == 0 ? world.HasNoTopics() : world.HasNoUsers(),
            13 => world.HasUser("checkout", UserView.None with { Iterations = 4096 + choice % 2 }),
            14 => world.HasRegistry(),
            15 => world.HasInGit(parent),
            16 => world.HasPlacement(3 + choice % 2, [0, 1]),
            17 => world.HasNodesOf(Parents[0]),
            18 => world.RemoveWhere(key =>
                key.Type == (choice % 2 == 0 ? ResourceType.Services : ResourceType.ConfigMaps)
            ),
            19 => world.RemoveFromGit(parent.Key),
            20 => world.HasSetting("num.io.threads", new BrokerSetting(null, choice % 2 == 0 ? "4" : null, null)),
            _ => world.HasConnectors(),
        };
    }

    private static void SetCondition(JsonObject live, int choice)
    {
        string[] types = ["Reconciling", "Stalled", "Blocked", "RetryPending", "Ready"];
        live["status"]!["conditions"] = new JsonArray(
            new JsonObject
            {
                ["type"] = types[choice % types.Length],
                ["status"] = "True",
                ["reason"] = "Applying",
                ["message"] = $"step {choice}",
                ["lastTransitionTime"] = "2026-01-01T00:00:00Z",
            }
        );
    }

    /// <summary>Describes everything that the reconciler publishes or decides from a plan.</summary>
    private static string[] Describe(Plan plan) =>
        [
            plan.Id,
            .. plan.ResolvedBlocks.Select(block => block.ToString()),
            .. plan.Changes.Select(change =>
                string.Join(
                    " | ",
                    change.Id,
                    change.Key,
                    change.Operation,
                    change.Cause.GetType().Name,
                    change.Cause.Commit,
                    change.Manifest.GetRawText(),
                    string.Join(", ", change.Deltas),
                    string.Join(", ", change.Effects.Select(effect => effect.Describe())),
                    change.Blocked,
                    change.IsInProgress,
                    change.Step,
                    change.IsBlockUnreported,
                    change.Failure,
                    change.Dependency
                )
            ),
        ];

    private int CountPlanned(Revision revision, ObservedState observed)
    {
        _planner.Plan(revision, observed, PlanPolicy.Default);
        return _planner.PlannedCount;
    }
}
