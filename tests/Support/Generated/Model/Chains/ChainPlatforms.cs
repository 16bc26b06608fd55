using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>Combines baselines into the platforms from which chains start.</summary>
internal static class ChainPlatforms
{
    public const string Home = "streaming";
    public const string SecondHome = "platform";

    public static ImmutableArray<string> Teams { get; } = ["shop", "web"];

    /// <summary>Small platforms to which, taken together, every move applies.</summary>
    public static ImmutableArray<(string Name, WorkTree Tree)> Smallest { get; } =
    [
        ("external", AllowDeletion(Combine("external-manage"))),
        ("services", AllowDeletion(Combine("external-connect", "external-registry"))),
        ("managed", Combine("secured")),
        ("replicated", Replicate(Combine("three-brokers"))),
    ];

    public static WorkTree Pick(Dice dice, ChainScope scope)
    {
        var isExternal = scope != ChainScope.Simulator || dice.Chance(0.5);
        var tree = isExternal ? PickExternal(dice, scope) : PickManaged(dice);
        if (dice.Chance(0.7))
            tree = AllowDeletion(tree);
        foreach (var team in Teams.Take(dice.OneOf(0, 1, 1, 2)))
            tree = AddTeam(tree, team, dice);
        return tree;
    }

    /// <summary>Returns a KafkaCluster with up to two topics, for <see cref="Move.Overlapping"/>.</summary>
    public static WorkTree PickForOverlapping(Dice dice)
    {
        var cluster = dice.Chance(0.33)
            ? ClusterOf("single-node")
            : ClusterOf(dice.OneOf("dedicated", "quorum"))
                .EditSpec(spec => spec["brokers"]!["replicas"] = 3)
                .WithConfig("min.insync.replicas", 2);
        // Kafka starts to track eligible leader replicas when the upgrade to 4.2 is finalized.
        if (dice.Chance(0.25))
            cluster = cluster.EditSpec(spec => spec["version"] = "3.9.2");
        // No history approves the finalization, so the version can be lowered again.
        if (dice.Chance(0.5))
            cluster = cluster.EditSpec(spec => spec["upgrade"] = new JsonObject { ["finalize"] = "Manual" });

        var chain = new Chain(ChainScope.Simulator, new WorkTree([cluster]));
        for (var topics = dice.Between(0, 2); topics > 0; topics--)
            chain = TopicMoves.Add(chain, dice) ?? chain;
        return chain.Draft;
    }

    public static Manifest ClusterOf(string baseline) =>
        Combine(baseline).Manifests.Single(manifest => manifest.Key.Kind == "KafkaCluster");

    /// <summary>Returns one baseline with all its files.</summary>
    public static WorkTree Of(Baseline baseline)
    {
        var others = baseline.Manifests.ToFiles().Where(file => !file.Key.EndsWith(".yaml", StringComparison.Ordinal));
        return Combine(baseline.Name) with { OtherFiles = others.ToImmutableDictionary() };
    }

    private static WorkTree PickExternal(Dice dice, ChainScope scope)
    {
        List<string> names = [dice.OneOf("external-manage", "external-manage", "external-observe", "external-drifted")];
        if (scope >= ChainScope.ExternalServers && dice.Chance(0.5))
            names.Add(dice.OneOf("external-connect", "external-connect", "external-connect-observe"));
        if (scope >= ChainScope.ExternalServers && dice.Chance(0.4))
            names.Add(dice.OneOf("external-registry", "external-registry-observe", "schema-references"));
        return Combine([.. names]);
    }

    private static WorkTree PickManaged(Dice dice) =>
        dice.Random.NextDouble() switch
        {
            < 0.25 => Replicate(Combine("three-brokers")),
            < 0.35 => Replicate(Combine("zookeeper")),
            < 0.65 => Combine(
                "tenant",
                "secured",
                dice.OneOf("secured", "backup", "connect-secured", "mirror-managed")
            ),
            _ => Combine(dice.OneOf("connect", "registry", "mirror"), dice.OneOf("single-node", "backup", "proxy")),
        };

    /// <summary>
    /// Returns the resources of all baselines. If several have one key, the first baseline's is used.
    /// </summary>
    private static WorkTree Combine(params string[] baselines) =>
        new([
            .. baselines
                .Select(name => Baselines.Get(name).Manifests)
                .SelectMany(set => set.Keys.Select(key => Manifest.Of(set.Get(key))))
                .DistinctBy(manifest => manifest.Key),
        ]);

    /// <summary>Gives each role three nodes and each topic three replicas, so that a machine can be lost.</summary>
    private static WorkTree Replicate(WorkTree tree) => EditAll(tree, manifest => manifest.EditSpec(spec =>
            {
                foreach (var role in spec.Select(field => field.Value).OfType<JsonObject>())
                {
                    if (role.ContainsKey("replicas"))
                        role["replicas"] = 3;
                }

                if (spec.ContainsKey("replicationFactor"))
                    spec["replicationFactor"] = 3;
            }));

    private static WorkTree AllowDeletion(WorkTree tree) =>
        EditAll(tree, manifest =>
            manifest.Host is null ? manifest : manifest.EditSpec(spec => spec["allowDeletion"] = true)
        );

    /// <summary>Gives a team a topic, a subject or a connector of its own.</summary>
    private static WorkTree AddTeam(WorkTree tree, string team, Dice dice)
    {
        var models = tree.Manifests.Where(manifest =>
            manifest is { NameField: not null, Key.Kind: not "KafkaUser" }
            && tree.Find(manifest.Parent)!.Kind is IMultiTenantKind
        );
        if (dice.Pick(models, manifest => manifest.Id) is not { } model)
            return tree;
        var key = ResourceKey.Of(model.Key.Kind, team, $"{team}.events");
        return tree.WithGranted(model.WithKey(key).WithObjectOfItsOwn() with { Id = key.ToString() });
    }

    private static WorkTree EditAll(WorkTree tree, Func<Manifest, Manifest> edit) =>
        new([.. tree.Manifests.Select(edit)]);
}
